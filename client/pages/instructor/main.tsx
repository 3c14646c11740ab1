import '../../style/index.css'
import './instructor.css'
import '../../style/fault-fields.css'
import './round/index.css'
import { App } from './app.tsx'
import { texts } from '#text/instructor'
import { reportLongPastes } from '../../components/long-paste.tsx'
import { mount } from '../../components/mount.ts'
import { listenForKeys } from '../../keys/bindings.ts'
import { startPollingOrigins } from '../../api/origins.ts'

document.title = texts.pageTitle
startPollingOrigins()
reportLongPastes()
listenForKeys()
mount(<App />)
