import '../../style/index.css'
import '../instructor/instructor.css'
import '../../style/fault-fields.css'
import '../instructor/round/index.css'
import '../instructor/frame/frame.css'
import { texts } from '#text/bots'
import { mountPage } from '../../components/mount.ts'
import { listenForKeys } from '../../keys/bindings.ts'
import { BotsPage } from './bots-page.tsx'

listenForKeys()
// Phaser loads while the worker starts. The stage reports a failure.
import('../../phaser/interactive/interactive-scene.ts').catch(() => undefined)
mountPage(texts.pageTitle, <BotsPage />)
