import '../../style/index.css'
import './report.css'
import './print.css'
import { App } from './app.tsx'
import { texts } from '#text/report'
import { mount } from '../../components/mount.ts'

// Reports use the light theme, as on paper.
document.documentElement.dataset['theme'] = 'light'
document.title = texts.pageTitle
mount(<App />)
