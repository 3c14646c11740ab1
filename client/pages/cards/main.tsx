import '../../style/index.css'
import './cards.css'
import './print.css'
import { mount } from '../../components/mount.ts'
import { ConceptCardsPage } from './cards-page.tsx'

mount(<ConceptCardsPage />)
