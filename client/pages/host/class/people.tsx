import { useEffect, useRef, useState } from 'preact/hooks'
import { NOTICE_LENGTH_MAX } from '#shared/wire/messages.ts'
import { STAND_IN_OPTIONS_S } from '#shared/classroom/limits.ts'
import { NAME_UNITS_MAX } from '#shared/classroom/names.ts'
import { Button, NodeGlyph, Segmented, Sheet } from '../../../components/index.ts'
import type { LobbyView } from '../../../link/room/connection.ts'
import { texts } from '../../../texts/direct.ts'
import { RemoveAlike } from './roster.tsx'
import type { Session } from '../state/session.ts'

const t = texts.people
type Seat = LobbyView['clusters'][number]['seats'][number]
interface Seated {
  seat: Seat
  cluster: number
  at: number
}

/** Lists all students by cluster. Selecting one opens the actions for that student. Available in every phase. */
export function PeopleSheet({
  session,
  lobby,
  first = null,
}: {
  session: Session
  lobby: LobbyView
  first?: string | null
}) {
  const [filter, setFilter] = useState('')
  const [chosen, setChosen] = useState<string | null>(first)
  const all = lobby.clusters.flatMap(({ seats }, cluster) => seats.map((seat, at): Seated => ({ seat, cluster, at })))
  const students = all.filter(({ seat }) => seat.student !== '')
  const one = students.find(({ seat }) => seat.student === chosen)
  const found = students.filter(({ seat }) => seat.name.toLowerCase().includes(filter.trim().toLowerCase()))
  const isIdle = (cluster: number, seat: number): boolean =>
    session.idle.value.some(each => each.cluster === cluster && each.seat === seat)
  return (
    <Sheet
      title={one === undefined ? t.title : one.seat.name}
      closeLabel={texts.close}
      onClose={() => {
        session.sheet.value = null
      }}
    >
      {one !== undefined ? (
        <Student key={one.seat.student} session={session} lobby={lobby} one={one} onBack={() => setChosen(null)} />
      ) : (
        <>
          <Message session={session} student={null} label={t.all} />
          <div class="people-choice">
            <span>
              <b>{t.standIn.label}</b> <small>{t.standIn.description}</small>
            </span>
            <Segmented
              label={t.standIn.label}
              value={String(lobby.standInAfterS)}
              onChange={seconds => {
                void session.command({ kind: 'stand-in', afterS: Number(seconds) })
              }}
              options={STAND_IN_OPTIONS_S.map(seconds => ({ value: String(seconds), label: t.standIn.after(seconds) }))}
            />
          </div>
          <div class="people-choice">
            <span>
              <b>{t.sharedLaptops.label}</b> <small>{t.sharedLaptops.description}</small>
            </span>
            <Segmented
              label={t.sharedLaptops.label}
              value={lobby.sharedLaptops ? 'yes' : 'no'}
              onChange={value => {
                void session.command({ kind: 'shared-laptops', allowed: value === 'yes' })
              }}
              options={(['no', 'yes'] as const).map(value => ({ value, label: t.sharedLaptops[value] }))}
            />
          </div>
          <label>
            <span>{t.filter}</span>
            <input class="field" type="search" value={filter} onInput={event => setFilter(event.currentTarget.value)} />
          </label>
          {students.length === 0 ? <p class="quiet">{t.empty}</p> : found.length === 0 && <p class="quiet">{t.none}</p>}
          <ul class="people">
            {found.map(({ seat, cluster, at }) => (
              <li key={seat.student}>
                <button type="button" class="seat" onClick={() => setChosen(seat.student)}>
                  <NodeGlyph
                    letter={seat.node}
                    shape={seat.playedBy === 'student' ? 'circle' : 'square'}
                    state={seat.here ? 'ok' : 'silent'}
                    sizePx={26}
                  />
                  <b>{seat.name}</b>
                  <small>
                    {lobby.clusters[cluster]?.name}, {isIdle(cluster, at) ? <strong>{t.idle}</strong> : stateOf(seat)}
                  </small>
                </button>
              </li>
            ))}
          </ul>
        </>
      )}
    </Sheet>
  )
}

const stateOf = (seat: Seat): string => (!seat.here ? t.away : seat.playedBy === 'bot' ? t.bot : t.here)

function Student({
  session,
  lobby,
  one: { seat, cluster, at },
  onBack,
}: {
  session: Session
  lobby: LobbyView
  one: Seated
  onBack: () => void
}) {
  const back = useRef<HTMLDivElement>(null)
  // The list that had the focus has been unmounted.
  useEffect(() => {
    back.current?.querySelector('button')?.focus()
  }, [])
  const [name, setName] = useState(seat.name)
  const [sure, setSure] = useState(false)
  const places = lobby.clusters.flatMap(({ name: title, seats }, index) =>
    seats.map((other, place) => ({
      value: `${index}.${place}`,
      label: t.moveTo(title, other.node, other.name === '' || other.student === seat.student ? null : other.name),
    })),
  )
  const remove = async (): Promise<void> => {
    if (!sure) setSure(true)
    else if (await session.command({ kind: 'remove', student: seat.student })) onBack()
  }
  return (
    <div class="person" ref={back}>
      <Button kind="quiet" icon="left" onClick={onBack}>
        {t.back}
      </Button>
      <p class="quiet">
        {lobby.clusters[cluster]?.name} {seat.node}, {stateOf(seat)}
      </p>
      <Message session={session} student={seat.student} label={t.messageTo(seat.name)} />
      <form
        class="person-line"
        onSubmit={event => {
          event.preventDefault()
          if (name.trim() !== '') void session.command({ kind: 'rename', student: seat.student, name: name.trim() })
        }}
      >
        <label>
          <span>{t.name(seat.name)}</span>
          <input
            class="field"
            value={name}
            maxLength={NAME_UNITS_MAX}
            onInput={event => setName(event.currentTarget.value)}
          />
        </label>
        <Button type="submit" refusal={name.trim() === '' ? t.needsName : null}>
          {t.rename}
        </Button>
      </form>
      <label>
        <span>{t.move}</span>
        <select
          class="field"
          value={`${cluster}.${at}`}
          onChange={event => {
            const [to = 0, place = 0] = event.currentTarget.value.split('.').map(Number)
            void session.command({ kind: 'move', student: seat.student, cluster: to, seat: place })
          }}
        >
          {places.map(({ value, label }) => (
            <option key={value} value={value}>
              {label}
            </option>
          ))}
        </select>
      </label>
      <div class="host-row">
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
        <Button
          icon="cross"
          onClick={() => {
            void remove()
          }}
        >
          {sure ? t.reallyRemove(seat.name) : t.remove}
        </Button>
        {sure && <RemoveAlike session={session} student={seat.student} onDone={onBack} />}
      </div>
      {sure && <small role="alert">{t.workGoes}</small>}
    </div>
  )
}

/** Sends a one-line notice to one student, or to all if `student` is null. */
function Message({ session, student, label }: { session: Session; student: string | null; label: string }) {
  const [text, setText] = useState('')
  const [sent, setSent] = useState(false)
  const send = async (): Promise<void> => {
    if (text.trim() === '' || !(await session.command({ kind: 'message', student, text: text.trim() }))) return
    setText('')
    setSent(true)
  }
  return (
    <form
      class="person-line"
      onSubmit={event => {
        event.preventDefault()
        void send()
      }}
    >
      <label>
        <span>{label}</span>
        <input
          class="field"
          value={text}
          maxLength={NOTICE_LENGTH_MAX}
          autocomplete="off"
          onInput={event => {
            setText(event.currentTarget.value)
            setSent(false)
          }}
        />
      </label>
      <Button type="submit">{t.send}</Button>
      <span role="status">{sent ? t.sent : ''}</span>
    </form>
  )
}
