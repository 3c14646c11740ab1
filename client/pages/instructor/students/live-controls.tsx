import { signal } from '@preact/signals'
import { useEffect, useRef, useState } from 'preact/hooks'
import { NOTICE_LENGTH_MAX } from '#shared/wire/messages.ts'
import { STAND_IN_OPTIONS_S } from '#shared/classroom/limits.ts'
import { NAME_UNITS_MAX } from '#shared/classroom/names.ts'
import { Button, NodeGlyph, SegmentedControl, Dialog } from '../../../components/index.ts'
import type { LobbyView } from '../../../link/room/connection.ts'
import type { LobbySeat } from '../../../link/room/lobby-view.ts'
import { texts } from '#text/lesson-controls'
import { formatTables } from '../class/seat-text.ts'
import { RemoveSameAddressButton } from '../class/seat-editor.tsx'
import type { InstructorSession } from '../state/session.ts'

const t = texts.people

/** A student of the list. `place` is null while they wait for a node. */
interface Person {
  seat: LobbySeat
  place: { cluster: number; seat: number } | null
  /** The student's cluster and table. */
  where: readonly string[]
  presence: 'waiting' | 'away' | 'idle' | 'bot' | 'here'
}

/** Returns the students who wait for a node, and then the others by cluster. */
function listPeople(session: InstructorSession, { clusters, waiting = [] }: LobbyView): Person[] {
  const idleIds = new Set(session.idle.value.map(({ cluster, seat }) => clusters[cluster]?.seats[seat]?.student))
  const seated = clusters.flatMap(({ name, seats }, cluster) =>
    seats.map((seat, index): Person => ({
      seat,
      place: { cluster, seat: index },
      where: seat.table === undefined ? [name] : [name, formatTables([seat])],
      presence: !seat.here ? 'away' : idleIds.has(seat.student) ? 'idle' : seat.playedBy === 'bot' ? 'bot' : 'here',
    })),
  )
  const unseated = waiting.map((student): Person => ({
    seat: { ...student, node: '?', here: true, playedBy: 'student' },
    place: null,
    where: [],
    presence: 'waiting',
  }))
  return [...unseated, ...seated.filter(({ seat }) => seat.student !== '')]
}

/** Folds case, accents and decorative letters, so that a name is found however it was typed. */
const fold = (text: string): string => text.normalize('NFKD').replaceAll(/\p{M}/gu, '').toLowerCase().trim()

const Whereabouts = ({ where, presence }: Person) => (
  <>
    {where.map(label => `${label}, `)}
    {presence === 'here' || presence === 'bot' ? t[presence] : <strong>{t[presence]}</strong>}
  </>
)

/** The student on whom the dialog opens, or null for the list. */
const initialStudent = signal<string | null>(null)

/** Opens the actions for one student. */
export function manageStudent(session: InstructorSession, student: string): void {
  initialStudent.value = student
  session.sheet.value = 'people'
}

/** Lists all students by cluster. Selecting one opens the actions for that student. Available in every phase. */
export function PeopleSheet({ session, lobby }: { session: InstructorSession; lobby: LobbyView }) {
  const [filter, setFilter] = useState('')
  const [selectedId, setSelectedId] = useState<string | null>(initialStudent.peek())
  useEffect(() => void (initialStudent.value = null), [])
  const students = listPeople(session, lobby)
  const selected = students.find(({ seat }) => seat.student === selectedId)
  const query = fold(filter)
  // A number must match whole: table 3 is not table 31.
  const isMatch = (label: string): boolean =>
    /\d$/.test(query) ? fold(label) === query : fold(label).startsWith(query)
  const matches = students.filter(
    ({ seat, where, presence }) => fold(seat.name).includes(query) || [...where, t[presence]].some(isMatch),
  )
  return (
    <Dialog
      name="people"
      title={selected === undefined ? t.title : selected.seat.name}
      closeLabel={texts.close}
      onClose={() => {
        session.sheet.value = null
      }}
    >
      {selected !== undefined ? (
        <StudentDetails
          key={selected.seat.student}
          session={session}
          lobby={lobby}
          selected={selected}
          onBack={() => setSelectedId(null)}
        />
      ) : (
        <>
          <NoticeForm session={session} student={null} label={t.all} />
          <div class="people-choice">
            <span>
              <b>{t.standIn.label}</b> <small>{t.standIn.description}</small>
            </span>
            <SegmentedControl
              label={t.standIn.label}
              value={String(lobby.standInAfterS)}
              onChange={seconds => {
                void session.command({ kind: 'stand-in', afterS: Number(seconds) })
              }}
              options={STAND_IN_OPTIONS_S.map(seconds => ({
                value: String(seconds),
                label: t.standIn.after({ seconds }),
              }))}
            />
          </div>
          <div class="people-choice">
            <span>
              <b>{t.sharedLaptops.label}</b> <small>{t.sharedLaptops.description}</small>
            </span>
            <SegmentedControl
              label={t.sharedLaptops.label}
              value={lobby.sharedLaptops ? 'yes' : 'no'}
              onChange={value => {
                void session.command({ kind: 'shared-laptops', allowed: value === 'yes' })
              }}
              options={(['no', 'yes'] as const).map(value => ({ value, label: t.sharedLaptops[value] }))}
            />
          </div>
          <div class="people-choice">
            <span>
              <b>{t.names.label}</b> <small>{t.names.description}</small>
            </span>
            <SegmentedControl
              label={t.names.label}
              value={lobby.realNames ? 'real' : 'nicknames'}
              onChange={value => void session.command({ kind: 'real-names', on: value === 'real' })}
              options={(['nicknames', 'real'] as const).map(value => ({ value, label: t.names[value] }))}
            />
          </div>
          <label>
            <span>{t.filter}</span>
            <input
              class="field"
              type="search"
              autoFocus
              value={filter}
              onInput={event => setFilter(event.currentTarget.value)}
            />
          </label>
          {students.length === 0 ? (
            <p class="quiet">{t.empty}</p>
          ) : (
            matches.length === 0 && <p class="quiet">{t.none}</p>
          )}
          <ul class="people">
            {matches.map(person => (
              <li key={person.seat.student}>
                <button type="button" class="seat" onClick={() => setSelectedId(person.seat.student)}>
                  <NodeGlyph
                    glyph={person.seat.node}
                    shape={person.seat.playedBy === 'student' ? 'circle' : 'square'}
                    state={person.seat.here ? 'ok' : 'silent'}
                    sizePx={26}
                  />
                  <b>{person.seat.name}</b>
                  <small>
                    <Whereabouts {...person} />
                  </small>
                </button>
              </li>
            ))}
          </ul>
        </>
      )}
    </Dialog>
  )
}

function StudentDetails({
  session,
  lobby,
  selected,
  onBack,
}: {
  session: InstructorSession
  lobby: LobbyView
  selected: Person
  onBack: () => void
}) {
  const { seat, place } = selected
  const containerRef = useRef<HTMLDivElement>(null)
  // The list that had the focus has been unmounted.
  useEffect(() => {
    containerRef.current?.querySelector('button')?.focus()
  }, [])
  const [name, setName] = useState(seat.name)
  const [isConfirming, setIsConfirming] = useState(false)
  const remove = async (): Promise<void> => {
    if (!isConfirming) setIsConfirming(true)
    else if (await session.command({ kind: 'remove', student: seat.student })) onBack()
  }
  return (
    <div class="person" ref={containerRef}>
      <Button kind="quiet" icon="left" onClick={onBack}>
        {t.back}
      </Button>
      <p class="quiet">
        <Whereabouts {...selected} />
      </p>
      <NoticeForm session={session} student={seat.student} label={t.messageTo({ name: seat.name })} />
      <form
        class="person-line"
        onSubmit={event => {
          event.preventDefault()
          if (name.trim() !== '') void session.command({ kind: 'rename', student: seat.student, name: name.trim() })
        }}
      >
        <label>
          <span>{t.name({ name: seat.name })}</span>
          <input
            class="field"
            value={name}
            maxLength={NAME_UNITS_MAX}
            onFocus={event => event.currentTarget.select()}
            onInput={event => setName(event.currentTarget.value)}
          />
        </label>
        <Button type="submit" disabledReason={name.trim() === '' ? t.needsName : null}>
          {t.rename}
        </Button>
      </form>
      {place !== null && (
        <label>
          <span>{t.move}</span>
          <select
            class="field"
            value={`${place.cluster}.${place.seat}`}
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
      )}
      <div class="instructor-row">
        {lobby.phase === 'round' && place !== null && seat.here && (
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
          {isConfirming ? t.reallyRemove({ name: seat.name }) : t.remove}
        </Button>
        {isConfirming && <RemoveSameAddressButton session={session} student={seat.student} onDone={onBack} />}
      </div>
      {isConfirming && <small role="alert">{t.workGoes}</small>}
    </div>
  )
}

/** Sends a one-line notice to one student, or to all if `student` is null. */
function NoticeForm({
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
