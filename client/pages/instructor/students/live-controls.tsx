// The controls of the student list that send commands, and so need an open class.

import { useEffect, useRef, useState } from 'preact/hooks'
import { STAND_IN_OPTIONS_S } from '#shared/classroom/limits.ts'
import { NAME_UNITS_MAX } from '#shared/classroom/names.ts'
import { NOTICE_LENGTH_MAX } from '#shared/wire/messages.ts'
import type { RosterEntry } from '#shared/wire/work.ts'
import { texts } from '#text/students'
import { Button, Form, SegmentedField } from '../../../components/index.ts'
import { formatTables } from '../class/seat-text.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { InputField } from '../../../components/input-field.tsx'
import type { Whereabouts } from './whereabouts.ts'

const t = texts.live

/** Sends a notice to all students, and changes the settings that apply to all. */
export function ClassControls({ session, lobby }: SessionProps) {
  return (
    <>
      <NoticeForm session={session} student={null} label={t.all} />
      <SegmentedField
        class="people-choice"
        label={t.standIn.label}
        description={t.standIn.description}
        value={lobby.standInAfterS}
        onChange={afterS => void session.command({ kind: 'stand-in', afterS })}
        options={STAND_IN_OPTIONS_S.map(seconds => ({ value: seconds, label: t.standIn.after({ seconds }) }))}
      />
      <SegmentedField
        class="people-choice"
        label={t.sharedLaptops.label}
        description={t.sharedLaptops.description}
        value={lobby.sharedLaptops ? 'yes' : 'no'}
        onChange={value => {
          void session.command({ kind: 'shared-laptops', allowed: value === 'yes' })
        }}
        options={(['no', 'yes'] as const).map(value => ({ value, label: t.sharedLaptops[value] }))}
      />
      <SegmentedField
        class="people-choice"
        label={t.names.label}
        description={t.names.description}
        value={lobby.realNames ? 'real' : 'nicknames'}
        onChange={value => void session.command({ kind: 'real-names', on: value === 'real' })}
        options={(['nicknames', 'real'] as const).map(value => ({ value, label: t.names[value] }))}
      />
    </>
  )
}

interface RenameFormProps {
  session: InstructorSession
  student: RosterEntry
  takesFocus: boolean
  onRenamed: () => void
}

/** Renames a student. Typing replaces the whole name. */
export function RenameForm({ session, student, takesFocus, onRenamed }: RenameFormProps) {
  const [name, setName] = useState(student.name)
  const field = useRef<HTMLInputElement>(null)
  useEffect(() => {
    if (takesFocus) field.current?.focus()
  }, [])
  const rename = async (): Promise<void> => {
    if (name.trim() === '') return
    if (await session.command({ kind: 'rename', student: student.id, name: name.trim() })) onRenamed()
  }
  return (
    <Form class="person-line" onSubmit={() => void rename()}>
      <InputField
        label={t.name({ name: student.name })}
        ref={field}
        value={name}
        maxLength={NAME_UNITS_MAX}
        onFocus={event => event.currentTarget.select()}
        onInput={setName}
      />
      <Button type="submit" disabledReason={name.trim() === '' ? t.needsName : null}>
        {t.rename}
      </Button>
    </Form>
  )
}

/** Moves a student to another node, and during a round lets a bot play for them. */
export function SeatControls({ session, lobby, place }: SessionProps & { place: NonNullable<Whereabouts['place']> }) {
  const { seat } = place
  return (
    <div class="person-line">
      <label>
        <span>{t.move}</span>
        <select
          class="field"
          value={`${place.cluster}.${place.index}`}
          onChange={event => {
            const [targetCluster = 0, targetSeat = 0] = event.currentTarget.value.split('.').map(Number)
            void session.command({ kind: 'move', student: seat.student, cluster: targetCluster, seat: targetSeat })
          }}
        >
          {[...lobby.clusters.entries()]
            .toSorted(([, a], [, b]) => a.name.localeCompare(b.name))
            .map(([index, { name: cluster, seats }]) => (
              <optgroup key={cluster} label={`${cluster} ${formatTables(seats)}`}>
                {seats.map((other, targetSeat) => (
                  <option key={other.node} value={`${index}.${targetSeat}`}>
                    {t.moveTo({
                      cluster,
                      node: other.node,
                      who: other.name === '' || other === seat ? null : other.name,
                    })}
                  </option>
                ))}
              </optgroup>
            ))}
        </select>
      </label>
      {lobby.phase === 'round' && seat.here && (
        <Button
          icon="bot"
          onClick={() => {
            void session.command({ kind: 'bot', student: seat.student, on: seat.playedBy === 'student' })
          }}
        >
          {seat.playedBy === 'student' ? t.letBot : t.giveBack}
        </Button>
      )}
    </div>
  )
}

/** Sends a one-line notice to one student, or to all if `student` is null. */
export function NoticeForm({
  session,
  student,
  label,
}: {
  session: InstructorSession
  student: string | null
  label: string
}) {
  const [text, setText] = useState('')
  const [sent, setSent] = useState(false)
  const send = async (): Promise<void> => {
    if (text.trim() === '' || !(await session.command({ kind: 'message', student, text: text.trim() }))) return
    setText('')
    setSent(true)
  }
  return (
    <Form class="person-line" onSubmit={() => void send()}>
      <InputField
        label={label}
        value={text}
        maxLength={NOTICE_LENGTH_MAX}
        autocomplete="off"
        onInput={value => {
          setText(value)
          setSent(false)
        }}
      />
      <Button type="submit">{t.send}</Button>
      <span role="status">{sent ? t.sent : ''}</span>
    </Form>
  )
}
