import '../../style/index.css'
import '../../screens/style/index.css'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { findTopic } from '#shared/lesson/topics.ts'
import { texts } from '#text/solo'
import { mount } from '../../components/mount.ts'
import { UnsavedWorkNotice } from '../../components/unsaved-work.tsx'
import { preload } from '../../loader/lazy-import.ts'
import { challengeOf, pathOf } from '../../model/course/items.ts'
import { pathTo } from '../../navigation/paths.ts'
import { loadTheme } from '../../storage/seats.ts'
import { loadMission } from '../../loader/missions.ts'
import { SoloPage } from './solo-page.tsx'

document.documentElement.dataset['theme'] = loadTheme()
const params = new URLSearchParams(location.search)
void loadMission(params.get('mission') ?? '').then(mission => {
  if (mission === null) return location.replace(pathTo(`/course${location.search}`))
  // In links of version 2.0, a challenge is a stage of this page.
  if (params.get('stage') === 'challenge' && findTopic(mission.id)?.hasChallenge)
    return location.replace(pathTo(pathOf(challengeOf(mission.id))))
  document.title = texts.pageTitle({ topic: topicHeading(mission.id).name })
  mount(
    <>
      <UnsavedWorkNotice />
      <SoloPage mission={mission} />
    </>,
  )
  // Preload everything a round needs during the briefing, so that the page then works offline.
  void preload(() =>
    Promise.all([
      import('../../phaser/board/mount-board.ts'),
      import('../../screens/coach/coach.tsx'),
      import('../../screens/debrief/mistake-diagram.tsx'),
    ]),
  )
  void preload(() => Promise.all([...document.fonts].map(font => font.load())))
})
