import '../../style/index.css'
import './grades.css'
import { reportLongPastes } from '../../components/long-paste.tsx'
import { mountPage } from '../../components/mount.ts'
import { texts } from '#text/grades'
import { App } from './app.tsx'
import { reloadOnNewCredential } from '../../storage/url-credential.ts'

reloadOnNewCredential()
reportLongPastes()
mountPage(texts.pageTitle, <App />)
