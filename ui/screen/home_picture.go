package screen

import (
	"sync"

	"raftviz/ui/frame"
	"raftviz/ui/grid"
	"raftviz/ui/internal/scene"
	"raftviz/ui/lang"
)

// This file makes the picture of the home screen.

// homeScript ends while the leader's two MsgApp with x=1 are in flight.
var homeScript = []string{"cluster", "settle", "campaign 1", "run 1 settled", "tick 2 6", "tick 3 3", "put x 1", "stage 1 4"}

// homePictures has a *grid.Grid for each homePictureKey. All users of a class share them.
var homePictures sync.Map

type homePictureKey struct {
	language string
	signs    frame.Signs
}

// homePicture returns the end of homeScript in the user's language. It is nil if the screen has no room for it, or if the
// script cannot run.
func homePicture(m *Model) *grid.Grid {
	if !scene.HasShowcase(m.width, m.height) {
		return nil
	}
	key := homePictureKey{m.Language.Code(), m.charset}
	picture, ok := homePictures.Load(key)
	if !ok {
		picture, _ = homePictures.LoadOrStore(key, drawHomePicture(lang.Of(key.language), key.signs))
	}
	return picture.(*grid.Grid)
}

func drawHomePicture(in lang.Language, signs frame.Signs) *grid.Grid {
	o := Options{Commands: homeScript[:1], Appearance: Appearance{Language: in, StartsWithRing: true, NoNumbers: true, NoMotion: true}}
	lab, err := NewHeadless(o, frame.FullWidth, frame.FullHeight)
	if err != nil {
		return nil
	}
	defer lab.Close()
	for _, line := range homeScript[1:] {
		if lab.Do(line) != nil {
			return nil
		}
	}
	f := lab.Frame()
	f.Signs = signs
	return scene.DrawShowcase(f)
}
