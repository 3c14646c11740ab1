import '../../style/index.css'
import './privacy.css'
import { loadTheme } from '../../link/storage/seats.ts'
import { mount } from '../../components/mount.ts'
import { texts } from '#text/privacy'
import { PrivacyPage } from './privacy.tsx'

document.documentElement.dataset['theme'] = loadTheme()
document.title = texts.pageTitle
mount(<PrivacyPage />)
