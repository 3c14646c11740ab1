import '../../style/index.css'
import './privacy.css'
import { mountPage } from '../../components/mount.ts'
import { texts } from '#text/privacy'
import { PrivacyPage } from './privacy.tsx'

mountPage(texts.pageTitle, <PrivacyPage />)
