import '../../style/index.css'
import './marks.css'
import { mount } from '../../components/mount.ts'
import { loadTheme } from '../../link/storage/seats.ts'
import { texts } from '../../texts/marks.ts'
import { App } from './app.tsx'

document.documentElement.dataset['theme'] = loadTheme()
document.title = texts.pageTitle
mount(<App />)
