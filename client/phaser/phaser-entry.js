// The parts of Phaser that the scenes use: images and graphics. The whole package is more than twice as large.
// `interactive/phaser-plugins.js` adds input and tweens. In a build, `trimPhaser` resolves imports of `phaser` to this
// file. The types remain those of the package.

// Phaser's modules have import cycles, and work only if they load in the package's own order. Animations come first.
import 'phaser/src/animations'
// The renderer has a cycle too. It must load through its index file, before the game requires a single module of it.
import 'phaser/src/renderer'

// Each scene plugin registers itself with Phaser when it loads. A scene starts with the plugins that are registered.
import 'phaser/src/events/EventEmitter'
import 'phaser/src/cameras/2d/CameraManager'
import 'phaser/src/gameobjects/DisplayList'
import 'phaser/src/gameobjects/GameObjectCreator'
import 'phaser/src/gameobjects/GameObjectFactory'
import 'phaser/src/gameobjects/UpdateList'
import 'phaser/src/scene/ScenePlugin'

// `this.add.graphics()` and `this.add.image()`.
import 'phaser/src/gameobjects/graphics/GraphicsFactory'
import 'phaser/src/gameobjects/image/ImageFactory'

import constants from 'phaser/src/const'
import Game from 'phaser/src/core/Game'
import ScaleModes from 'phaser/src/scale/const/SCALE_MODE_CONST'
import Scene from 'phaser/src/scene/Scene'

export default { ...constants, Game, Scene, Scale: ScaleModes }
