import '../../style/index.css'
import '../../screens/style/index.css'
import './solo.css'
import { loadTheme } from '../../link/storage/seats.ts'
import { mount } from '../../components/mount.ts'
import { texts } from '#text/solo'
import { loadInitialMission, loadRoundModule } from './load.ts'
import { SoloPage } from './solo-page.tsx'
import { preload } from '../../link/loader/lazy-import.ts'

document.documentElement.dataset['theme'] = loadTheme()
document.title = texts.pageTitle
mount(<SoloPage defaultMission={await loadInitialMission()} />)
// Preload everything a round needs during setup, so that the page then works offline.
loadRoundModule().catch(() => undefined)
void preload(() => Promise.all([import('../../stage/board/mount-board.ts'), import('../../screens/coach/coach.tsx')]))
void preload(() => Promise.all([...document.fonts].map(font => font.load())))
