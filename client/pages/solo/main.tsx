import '../../style/index.css'
import '../../screens/style/index.css'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { texts } from '#text/solo'
import { mount } from '../../components/mount.ts'
import { preload } from '../../loader/lazy-import.ts'
import { pathTo } from '../../navigation/paths.ts'
import { loadTheme } from '../../storage/seats.ts'
import { loadMission } from '../../loader/missions.ts'
import { SoloPage } from './solo-page.tsx'

document.documentElement.dataset['theme'] = loadTheme()
void loadMission(new URLSearchParams(location.search).get('mission') ?? '').then(mission => {
  if (mission === null) return location.replace(pathTo(`/course${location.search}`))
  document.title = texts.pageTitle({ topic: topicHeading(mission.id).name })
  mount(<SoloPage mission={mission} />)
  // Preload everything a round needs during the briefing, so that the page then works offline.
  void preload(() =>
    Promise.all([import('../../phaser/board/mount-board.ts'), import('../../screens/coach/coach.tsx')]),
  )
  void preload(() => Promise.all([...document.fonts].map(font => font.load())))
})
