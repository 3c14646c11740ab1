import { useEffect, useState } from 'preact/hooks'
import type { StudentCredentials } from '#shared/wire/work.ts'
import { Button, CopyableLink, Dialog, Notice, QrCode } from '../../../components/index.ts'
import { joinUrl, startPollingOrigins } from '../../../link/api/origins.ts'
import { removeStudents, renewSeatToken } from '../../../link/api/work.ts'
import type { ClassAccess } from '../../../link/api/access.ts'
import { seatUrl } from '../../../link/storage/seats.ts'
import { language } from '../../../texts/language.ts'
import { texts as all } from '../../../texts/grades.ts'
import type { GradesTabProps } from '../tab.ts'
import './students.css'
import { AddressNotice } from '../../../components/class/address-notice.tsx'

const t = all.students

/** Confirms the removal of students, listing their names and how many submissions will be deleted. */
function RemoveStudentsDialog({
  access,
  work,
  refresh,
  selectedIds,
  onClose,
}: GradesTabProps & { selectedIds: string[]; onClose: () => void }) {
  const [errorText, setErrorText] = useState('')
  const [busy, setBusy] = useState(false)
  const names = work.students.filter(({ id }) => selectedIds.includes(id)).map(({ name }) => name)
  const pieces = work.pieces.filter(({ student }) => selectedIds.includes(student))
  const remove = async (): Promise<void> => {
    if (busy) return
    setBusy(true)
    const response = await removeStudents(access, selectedIds)
    setBusy(false)
    if (!response.ok) return setErrorText(response.reason)
    onClose()
    await refresh()
  }
  return (
    <Dialog title={t.takeOff(names.length)} closeLabel={t.close} onClose={onClose}>
      <p>{names.join(', ')}</p>
      <p>{t.goes(pieces.length)}</p>
      <div>
        <Button kind="halt" onClick={() => void remove()}>
          {t.yesTakeOff}
        </Button>
      </div>
      {errorText !== '' && <Notice kind="error">{errorText}</Notice>}
    </Dialog>
  )
}

const texts = all.students
type Student = StudentCredentials['student']

/** The roster tab: issues a new link to a student whose browser has lost their credentials, and removes students. */
export function StudentsTab({ access, work, refresh }: GradesTabProps) {
  const [studentToRelink, setStudentToRelink] = useState<Student | null>(null)
  const [ticked, setTicked] = useState<readonly string[]>([])
  const [isRemoving, setRemoving] = useState(false)
  // In joining order.
  const ids = work.students.map(({ id }) => id)
  const selectedIds = ids.filter(id => ticked.includes(id))
  const toggle = (id: string): void =>
    setTicked(selectedIds.includes(id) ? selectedIds.filter(item => item !== id) : [...selectedIds, id])
  useEffect(startPollingOrigins, [])
  return (
    <div class="grades-plain">
      <h2>{texts.title(work.students.length)}</h2>
      <p class="quiet">{texts.description}</p>
      <ul class="grades-students">
        {work.students
          .toSorted((a, b) => a.name.localeCompare(b.name, language, { numeric: true }))
          .map(student => (
            <li key={student.id}>
              <label>
                <input type="checkbox" checked={selectedIds.includes(student.id)} onChange={() => toggle(student.id)} />{' '}
                <b>
                  <bdi>{student.name}</bdi>
                </b>
              </label>
              <span class="quiet">{texts.pieces(work.pieces.filter(item => item.student === student.id).length)}</span>
              <Button label={`${texts.giveBack}: ${student.name}`} onClick={() => setStudentToRelink(student)}>
                {texts.giveBack}
              </Button>
            </li>
          ))}
      </ul>
      {selectedIds.length > 0 && (
        <p class="grades-students-chosen">
          <Button onClick={() => setRemoving(true)}>{texts.takeOff(selectedIds.length)}</Button>
          <Button onClick={() => setTicked(ids.slice(ids.findIndex(id => selectedIds.includes(id))))}>
            {texts.tickLater}
          </Button>
        </p>
      )}
      {isRemoving && (
        <RemoveStudentsDialog
          access={access}
          work={work}
          refresh={refresh}
          selectedIds={selectedIds}
          onClose={() => setRemoving(false)}
        />
      )}
      {studentToRelink !== null && (
        <RenewLinkDialog access={access} student={studentToRelink} onClose={() => setStudentToRelink(null)} />
      )}
    </div>
  )
}

/** Asks for confirmation first, because the new link invalidates the old one. */
function RenewLinkDialog({ access, student, onClose }: { access: ClassAccess; student: Student; onClose: () => void }) {
  const [link, setLink] = useState<string | null>(null)
  const [errorText, setErrorText] = useState('')
  const [busy, setBusy] = useState(false)
  const createLink = async (): Promise<void> => {
    if (busy) return
    setBusy(true)
    const response = await renewSeatToken(access, student.id)
    setBusy(false)
    if (!response.ok) return setErrorText(response.reason)
    const path = seatUrl(access.code, { name: student.name, token: response.value.token })
    setLink(new URL(path, joinUrl(access.code)).href)
  }
  return (
    <Dialog title={texts.seatOf(student.name)} closeLabel={texts.close} onClose={onClose}>
      <p>{link === null ? texts.sure : texts.handOn}</p>
      {link === null ? (
        <div>
          <Button kind="primary" onClick={() => void createLink()}>
            {texts.make}
          </Button>
        </div>
      ) : (
        <>
          <CopyableLink label={texts.link} url={link} />
          <AddressNotice use="later" />
          <QrCode text={link} sizePx={200} label={texts.link} />
        </>
      )}
      {link === null && errorText !== '' && <Notice kind="error">{errorText}</Notice>}
    </Dialog>
  )
}
