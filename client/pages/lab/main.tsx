import '../../style/index.css'
import './lab.css'
import { mountPage } from '../../components/mount.ts'
import { texts } from '#text/lab'
import { LabPage } from './lab.tsx'

mountPage(texts.pageTitle, <LabPage />)
