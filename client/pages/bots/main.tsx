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
mountPage(texts.pageTitle, <BotsPage />)
