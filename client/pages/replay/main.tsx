import '../../style/index.css'
import './replay.css'
import { App } from './app.tsx'
import { texts } from '#text/replay'
import { reportLongPastes } from '../../components/long-paste.tsx'
import { mount } from '../../components/mount.ts'

document.title = texts.pageTitle
reportLongPastes()
mount(<App />)
