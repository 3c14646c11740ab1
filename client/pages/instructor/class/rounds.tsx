import type { ComponentChildren } from 'preact'
import { missionHeading } from '#shared/lesson/mission-heading.ts'
import { findCourseEntry } from '../../../localized/course.ts'
import { Dialog } from '../../../components/index.ts'
import { RoundList } from '../../../components/class/round-list.tsx'
import { texts as directTexts } from '#text/lesson-controls'
import { texts } from '#text/instructor'
import { RetentionControls } from './close-class.tsx'
import type { InstructorSession } from '../state/session.ts'
import type { Stage } from '#shared/sim/model/types.ts'
import { texts as stageTexts } from '#text/stages'

function missionTitle(id: string, stage: Stage | undefined): string | undefined {
  if (findCourseEntry(id) === undefined) return undefined
  const { question } = missionHeading(id)
  return stage === undefined ? question : `${question} · ${stageTexts.names[stage]}`
}

/**
 * Lists the rounds that the class has played, with each cluster's replay and report. Renders `children` if there are
 * none.
 */
export function PlayedRounds({
  session,
  head,
  children,
}: {
  session: Pick<InstructorSession, 'code' | 'secret'>
  head?: ComponentChildren
  children: ComponentChildren
}) {
  return (
    <RoundList code={session.code} secret={session.secret} missionTitle={missionTitle} header={head}>
      {children}
    </RoundList>
  )
}

/** Shows the played rounds in a modal sheet, between rounds. */
export function RoundsSheet({ session }: { session: InstructorSession }) {
  return (
    <Dialog
      name="rounds"
      title={texts.bar.roundsTitle}
      closeLabel={directTexts.close}
      onClose={() => {
        session.sheet.value = null
      }}
    >
      <PlayedRounds session={session}>
        <p class="quiet">{texts.bar.noRounds}</p>
      </PlayedRounds>
      <RetentionControls session={session} />
    </Dialog>
  )
}
