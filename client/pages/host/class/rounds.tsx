import type { ComponentChildren } from 'preact'
import { stopOf, getCourseEntryText } from '../../../localized/course.ts'
import { Sheet } from '../../../components/index.ts'
import { RoundList } from '../../../components/class/round-list.tsx'
import { texts as directTexts } from '../../../texts/direct.ts'
import { texts } from '../../../texts/host.ts'
import { RetentionControls } from './end.tsx'
import type { Session } from '../state/session.ts'

function missionTitle(id: string): string | undefined {
  const stop = stopOf(id)
  return stop === undefined ? undefined : getCourseEntryText(stop).question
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
  session: Pick<Session, 'code' | 'secret'>
  head?: ComponentChildren
  children: ComponentChildren
}) {
  return (
    <RoundList code={session.code} secret={session.secret} missionTitle={missionTitle} head={head}>
      {children}
    </RoundList>
  )
}

/** Shows the played rounds in a modal sheet, between rounds. */
export function RoundsSheet({ session }: { session: Session }) {
  return (
    <Sheet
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
    </Sheet>
  )
}
