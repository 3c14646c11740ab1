import { missionHeading } from '#shared/lesson/mission-heading.ts'
import { Button } from '../../components/controls.tsx'
import { Icon } from '../../components/icon.tsx'
import { pathTo } from '../../link/page/paths.ts'
import { courseEntries } from '../../localized/course.ts'
import type { SoloChoice } from '../../solo/solo-game.ts'
import { texts } from '#text/solo'

/** Links to the mission that follows `missionId` in the course. The first one follows the last. */
function NextMissionLink({ missionId, isPrimary }: { missionId: string; isPrimary: boolean }) {
  const next = courseEntries[(courseEntries.findIndex(({ id }) => id === missionId) + 1) % courseEntries.length]
  if (next === undefined) return null
  return (
    <a class={isPrimary ? 'button button-primary' : 'button'} href={pathTo(`/solo?mission=${next.id}`)}>
      <span>{texts.nextMission({ name: missionHeading(next.id).name })}</span>
      <Icon name="right" />
    </a>
  )
}

/** Offers what follows a round: its mission's next start position, if one is left, and the next mission. */
export function NextSteps({ choice, onPlay }: { choice: SoloChoice; onPlay: (choice: SoloChoice) => void }) {
  const positions = Object.entries(choice.mission.setup.positions ?? {})
  const next = positions[positions.findIndex(([id]) => id === choice.position) + 1]
  const missionLink = <NextMissionLink missionId={choice.mission.id} isPrimary={next === undefined} />
  if (next === undefined) return missionLink
  const [position, { title, nodes, minutes }] = next
  return (
    <>
      <Button kind="primary" icon="play" onClick={() => onPlay({ ...choice, position, nodes, minutes, hidden: false })}>
        {texts.nextPosition({ title })}
      </Button>
      {missionLink}
    </>
  )
}
