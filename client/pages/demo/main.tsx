import '../../style/index.css'
import './demo.css'
import { mount } from '../../components/mount.ts'
import { loadTheme } from '../../link/storage/seats.ts'
import { texts } from '#text/demo'
import { DemoPage } from './demo-page.tsx'
import { DemoConnection } from './demo-connection.ts'

document.documentElement.dataset['theme'] = loadTheme()
document.title = texts.pageTitle
mount(<DemoPage demo={new DemoConnection()} />)
