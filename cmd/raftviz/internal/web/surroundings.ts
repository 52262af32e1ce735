// What the page knows about the browser and the user.
export const element = <T extends HTMLElement>(id: string) => document.getElementById(id) as T;
export const all = <T extends HTMLElement>(selector: string) => document.querySelectorAll<T>(selector);

/** isFigure is set in an iframe. A figure leaves the keys, the wheel and the history to the page around it. */
export const isFigure = window !== top;
export const isTouch = matchMedia("(pointer: coarse)").matches;

export const settings = new URLSearchParams(location.search);
export const language = (settings.get("lang") ?? navigator.language).startsWith("zh") ? "zh" : "en";

document.documentElement.lang = language;
document.documentElement.classList.add(isFigure ? "figure" : "whole");
if (language === "zh") {
  for (const e of all("[data-zh]")) e.textContent = e.dataset.zh!;
  for (const e of all("[data-zh-label]")) e.ariaLabel = e.dataset.zhLabel!;
}

/** seen resolves when the user can see a good part of the page: not in a background tab, nor far down in somebody's notes. */
export const seen = new Promise<void>((resolve) => {
  const enoughPixels = 300, threshold = Array.from({ length: 21 }, (_, i) => i / 20);
  new IntersectionObserver((entries, observer) => {
    if (!entries.some((e) => e.isIntersecting && e.intersectionRect.height >= Math.min(enoughPixels, innerHeight / 2))) return;
    observer.disconnect();
    resolve();
  }, { threshold }).observe(document.body);
});
