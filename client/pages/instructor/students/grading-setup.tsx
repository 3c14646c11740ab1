import { isListed } from '#shared/classroom/seats.ts'
import { texts } from '#text/students'
import { usePolled } from '../../../components/hooks/use-polled.ts'
import { Button, Dialog, Notice } from '../../../components/index.ts'
import { canUsePersonalLinks } from '../../../api/origins.ts'
import { fetchClassWork } from '../../../api/work.ts'
import type { InstructorSession } from '../state/session.ts'
import { LinksOnlyOffer } from './admission.tsx'
import { ClassListControls } from './class-list.tsx'
import './students.css'

const POLL_INTERVAL_MS = 30_000

/** Follows a yes to "Will you grade this class?", and leads from the class list to admitting only its links. */
export function GradingSetupDialog({ session }: { session: InstructorSession }) {
  const { access } = session
  const { value: work, errorText, refresh } = usePolled(fetchClassWork, access, POLL_INTERVAL_MS)
  const listedCount = work?.students.filter(isListed).length ?? 0
  return (
    <Dialog name="grading-setup" title={texts.setup.title} onClose={session.closeSheet}>
      <p role="status">{listedCount === 0 ? texts.setup.realNames : texts.setup.listed({ count: listedCount })}</p>
      {errorText !== null && <Notice kind="error">{errorText}</Notice>}
      {work !== null && (
        <ClassListControls
          access={access}
          work={work}
          refresh={refresh}
          onSetUpLink={() => (session.sheet.value = 'join-help')}
        />
      )}
      {work !== null && listedCount > 0 && canUsePersonalLinks(work) && (
        <LinksOnlyOffer access={access} work={work} refresh={refresh} />
      )}
      <div class="list-line">
        <Button onClick={session.closeSheet}>{listedCount === 0 ? texts.setup.later : texts.setup.done}</Button>
        <small>{texts.setup.where}</small>
      </div>
    </Dialog>
  )
}
