import '../../style/index.css'
import './lab.css'
import { loadTheme } from '../../link/storage/seats.ts'
import { mount } from '../../components/mount.ts'
import { texts } from '#text/lab'
import { LabPage } from './lab.tsx'

document.documentElement.dataset['theme'] = loadTheme()
document.title = texts.pageTitle
mount(<LabPage />)
