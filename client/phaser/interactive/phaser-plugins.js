// The parts of Phaser that only an interactive stage needs, so that a student's round does not load them.
// In a build, `import '#phaser-plugins'` arrives here by an alias of `trimPhaser`. Elsewhere it is the whole package.

import 'phaser'
import 'phaser/src/gameobjects/zone/ZoneFactory'
import 'phaser/src/input/InputPlugin'
import 'phaser/src/tweens/TweenManager'
