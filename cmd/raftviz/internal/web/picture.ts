// The moving picture is in the page as gzip, which makes it a tenth as large.

/** unpackPicture shows the SVG picture that an image has in data-packed. */
export async function unpackPicture(image: HTMLImageElement | null): Promise<void> {
  if (!image?.dataset.packed) return;
  const packed = Uint8Array.from(atob(image.dataset.packed), (c) => c.charCodeAt(0));
  const svg = await new Response(new Blob([packed]).stream().pipeThrough(new DecompressionStream("gzip"))).text();
  image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
}
