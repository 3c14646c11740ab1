import '../../style/index.css'
import './cards.css'
import './print.css'
import { mount } from '../../components/mount.ts'
import { CardsPage } from './cards-page.tsx'

mount(<CardsPage />)
