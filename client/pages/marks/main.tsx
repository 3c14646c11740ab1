import '../../style/index.css'
import './marks.css'
import { mount } from '../../components/mount.ts'
import { keptTheme } from '../../link/storage/seats.ts'
import { texts } from '../../texts/marks.ts'
import { App } from './app.tsx'

document.documentElement.dataset['theme'] = keptTheme()
document.title = texts.pageTitle
mount(<App />)
