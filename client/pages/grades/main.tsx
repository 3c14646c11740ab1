import '../../style/index.css'
import './grades.css'
import { reportLongPastes } from '../../components/long-paste.tsx'
import { mount } from '../../components/mount.ts'
import { loadTheme } from '../../link/storage/seats.ts'
import { texts } from '#text/grades'
import { App } from './app.tsx'
import { reloadOnNewCredential } from '../../link/page/url-credential.ts'

document.documentElement.dataset['theme'] = loadTheme()
document.title = texts.pageTitle
reloadOnNewCredential()
reportLongPastes()
mount(<App />)
