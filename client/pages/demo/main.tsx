import '../../style/index.css'
import './demo.css'
import { mountPage } from '../../components/mount.ts'
import { texts } from '#text/demo'
import { DemoPage } from './demo-page.tsx'
import { DemoConnection } from './demo-connection.ts'

mountPage(texts.pageTitle, <DemoPage demo={new DemoConnection()} />)
