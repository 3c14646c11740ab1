import { useEffect, useState } from 'preact/hooks'
import type { GivenSeat } from '../../../../shared/wire/work.ts'
import { Button, CopyLink, Notice, QrCode, Sheet } from '../../../components/index.ts'
import { followOrigins, joinUrl } from '../../../link/api/origins.ts'
import { renewSeat } from '../../../link/api/work.ts'
import type { Access } from '../../../link/api/work.ts'
import { addressOfSeat } from '../../../link/storage/seats.ts'
import { language } from '../../../texts/language.ts'
import { texts as all } from '../../../texts/marks.ts'
import type { TabProps } from '../tab.ts'
import './students.css'

const texts = all.students
type Student = GivenSeat['student']

/** The list of the class, and the way back into it for a student whose browser has forgotten their seat. */
export function StudentsTab({ access, work }: TabProps) {
  const [asked, setAsked] = useState<Student | null>(null)
  useEffect(followOrigins, [])
  return (
    <div class="marks-plain">
      <h2>{texts.title(work.students.length)}</h2>
      <p class="quiet">{texts.words}</p>
      <ul class="marks-students">
        {work.students
          .toSorted((a, b) => a.name.localeCompare(b.name, language, { numeric: true }))
          .map(student => (
            <li key={student.id}>
              <b>
                <bdi>{student.name}</bdi>
              </b>
              <span class="quiet">{texts.pieces(work.pieces.filter(one => one.student === student.id).length)}</span>
              <Button label={`${texts.giveBack}: ${student.name}`} onClick={() => setAsked(student)}>
                {texts.giveBack}
              </Button>
            </li>
          ))}
      </ul>
      {asked !== null && <GiveBack access={access} student={asked} onClose={() => setAsked(null)} />}
    </div>
  )
}

/** Asks first: the new link ends the old one. */
function GiveBack({ access, student, onClose }: { access: Access; student: Student; onClose: () => void }) {
  const [link, setLink] = useState<string | null>(null),
    [refused, setRefused] = useState(''),
    [busy, setBusy] = useState(false)
  const make = async (): Promise<void> => {
    if (busy) return
    setBusy(true)
    const told = await renewSeat(access, student.id)
    setBusy(false)
    if (!told.ok) return setRefused(told.reason)
    const path = addressOfSeat(access.code, { name: student.name, token: told.value.token })
    setLink(new URL(path, joinUrl(access.code)).href)
  }
  return (
    <Sheet title={texts.seatOf(student.name)} closeWords={texts.close} onClose={onClose}>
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
