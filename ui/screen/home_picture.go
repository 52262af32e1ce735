package screen

import (
	"sync"

	"raftviz/cluster"
	"raftviz/cluster/session"
	"raftviz/cluster/setting"
	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/scene"
	"raftviz/ui/lang"
)

// This file makes the picture of the home screen.

// homeScript ends while the leader's two MsgApp with x=1 are in flight.
var homeScript = []string{"settle", "campaign 1", "run 1 settled", "tick 2 6", "tick 3 3", "put x 1", "stage 1 4"}

// homePictures has a *grid.Grid for each homePictureKey. All users of a class share them.
var homePictures sync.Map

type homePictureKey struct {
	language string
	signs    frame.Signs
}

// homePicture returns the picture in the user's language, nil if the screen has no room for it. Until drawHomePictures has run,
// it returns an empty grid, so that the menu does not move when the picture appears.
func homePicture(m *Model) *grid.Grid {
	if !scene.HasShowcase(m.width, m.height) {
		return nil
	}
	if picture, ok := homePictures.Load(homePictureKey{m.Language.Code(), m.Keys.charset}); ok {
		return picture.(*grid.Grid)
	}
	return new(grid.Grid)
}

// drawHomePictures runs homeScript, and caches its last frame in Unicode and in ASCII. The lab is in memory, so that no
// temporary files stay if the user quits meanwhile.
func drawHomePictures(language string) {
	if _, ok := homePictures.Load(homePictureKey{language, frame.Signs{ASCII: true}}); ok {
		return
	}
	lab, err := cluster.NewInMemory(setting.Defaults())
	if err != nil {
		return
	}
	look := Appearance{Language: lang.Of(language), StartsWithRing: true, NoNumbers: true, NoMotion: true}
	h, err := NewHeadless(Options{Session: session.With(lab), Commands: homeScript, Appearance: look}, frame.FullWidth, frame.FullHeight)
	if err != nil {
		return
	}
	defer h.Close()
	for _, signs := range []frame.Signs{{}, {ASCII: true}} {
		f := h.Frame()
		f.Signs = signs
		homePictures.Store(homePictureKey{language, signs}, scene.DrawShowcase(f))
	}
}
