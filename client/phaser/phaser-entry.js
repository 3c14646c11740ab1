// The parts of Phaser that the stage draws with, and no more: the whole of it is more than twice the size. The stage has
// images and graphics; `interactive/phaser-plugins.js` adds input and tweens.
// `import Phaser from 'phaser'` arrives here by an alias of `trimPhaser`; its types stay those of the package.

// Phaser's modules require each other in circles, which only come right in the package's own order: animations first.
import 'phaser/src/animations'
// The game asks for its renderer only when it starts, which is too late for the circle in there: whole, and before that.
import 'phaser/src/renderer'

// Scene plugins put themselves into Phaser's own registry when they are loaded; a scene boots with those it finds there.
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
