// The parts of Phaser that only an interactive stage needs, so that a student's round does not load them.
// In a build, `trimPhaser` resolves `#phaser-plugins` to this file. Elsewhere that import loads the whole package.

import 'phaser'
import 'phaser/src/gameobjects/zone/ZoneFactory'
import 'phaser/src/input/InputPlugin'
import 'phaser/src/tweens/TweenManager'
