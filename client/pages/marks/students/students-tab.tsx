import { useEffect, useState } from 'preact/hooks'
import type { StudentCredentials } from '#shared/wire/work.ts'
import { Button, CopyLink, Notice, QrCode, Sheet } from '../../../components/index.ts'
import { followOrigins, joinUrl } from '../../../link/api/origins.ts'
import { renewSeat } from '../../../link/api/work.ts'
import type { Access } from '../../../link/api/access.ts'
import { addressOfSeat } from '../../../link/storage/seats.ts'
import { language } from '../../../texts/language.ts'
import { texts as all } from '../../../texts/marks.ts'
import type { TabProps } from '../tab.ts'
import { TakeOff } from './take-off.tsx'
import './students.css'

const texts = all.students
type Student = StudentCredentials['student']

/** The roster tab: issues a new link to a student whose browser has lost their credentials, and removes students. */
export function StudentsTab({ access, work, refresh }: TabProps) {
  const [studentToRelink, setStudentToRelink] = useState<Student | null>(null)
  const [ticked, setTicked] = useState<readonly string[]>([])
  const [isTakingOff, setTakingOff] = useState(false)
  // In joining order.
  const ids = work.students.map(({ id }) => id)
  const chosen = ids.filter(id => ticked.includes(id))
  const toggle = (id: string): void =>
    setTicked(chosen.includes(id) ? chosen.filter(one => one !== id) : [...chosen, id])
  useEffect(followOrigins, [])
  return (
    <div class="marks-plain">
      <h2>{texts.title(work.students.length)}</h2>
      <p class="quiet">{texts.description}</p>
      <ul class="marks-students">
        {work.students
          .toSorted((a, b) => a.name.localeCompare(b.name, language, { numeric: true }))
          .map(student => (
            <li key={student.id}>
              <label>
                <input type="checkbox" checked={chosen.includes(student.id)} onChange={() => toggle(student.id)} />{' '}
                <b>
                  <bdi>{student.name}</bdi>
                </b>
              </label>
              <span class="quiet">{texts.pieces(work.pieces.filter(one => one.student === student.id).length)}</span>
              <Button label={`${texts.giveBack}: ${student.name}`} onClick={() => setStudentToRelink(student)}>
                {texts.giveBack}
              </Button>
            </li>
          ))}
      </ul>
      {chosen.length > 0 && (
        <p class="marks-students-chosen">
          <Button onClick={() => setTakingOff(true)}>{texts.takeOff(chosen.length)}</Button>
          <Button onClick={() => setTicked(ids.slice(ids.findIndex(id => chosen.includes(id))))}>
            {texts.tickLater}
          </Button>
        </p>
      )}
      {isTakingOff && (
        <TakeOff access={access} work={work} refresh={refresh} chosen={chosen} onClose={() => setTakingOff(false)} />
      )}
      {studentToRelink !== null && (
        <GiveBack access={access} student={studentToRelink} onClose={() => setStudentToRelink(null)} />
      )}
    </div>
  )
}

/** Asks for confirmation first, because the new link invalidates the old one. */
function GiveBack({ access, student, onClose }: { access: Access; student: Student; onClose: () => void }) {
  const [link, setLink] = useState<string | null>(null)
  const [refused, setRefused] = useState('')
  const [busy, setBusy] = useState(false)
  const make = async (): Promise<void> => {
    if (busy) return
    setBusy(true)
    const response = await renewSeat(access, student.id)
    setBusy(false)
    if (!response.ok) return setRefused(response.reason)
    const path = addressOfSeat(access.code, { name: student.name, token: response.value.token })
    setLink(new URL(path, joinUrl(access.code)).href)
  }
  return (
    <Sheet title={texts.seatOf(student.name)} closeLabel={texts.close} onClose={onClose}>
      <p>{link === null ? texts.sure : texts.handOn}</p>
      {link === null ? (
        <div>
          <Button kind="primary" onClick={() => void make()}>
            {texts.make}
          </Button>
        </div>
      ) : (
        <>
          <CopyLink label={texts.link} url={link} />
          <QrCode text={link} sizePx={200} label={texts.link} />
        </>
      )}
      {link === null && refused !== '' && <Notice kind="error">{refused}</Notice>}
    </Sheet>
  )
}
