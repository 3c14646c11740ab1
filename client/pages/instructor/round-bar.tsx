import { useEffect, useState } from 'preact/hooks'
import { allowedSpeeds } from '#shared/wire/messages.ts'
import { Button, Icon, QrCode, SegmentedControl, Wordmark, formatClassCode } from '../../components/index.ts'
import { remainingMsAt } from '../../link/room/connection.ts'
import { joinUrl } from '../../link/api/origins.ts'
import { soundOn, toggleSound } from '../../sound/index.ts'
import { texts as all } from '../../texts/instructor-view.ts'
import { texts as directTexts } from '../../texts/lesson-controls.ts'
import { subscribeToTicks, selectedCluster } from './state/session.ts'
import type { SessionProps, InstructorSession } from './state/session.ts'
import { formatDuration } from '#shared/i18n/format.ts'

const texts = all.bar

/** Top bar during a round: class code, attendance, time left, and the controls that apply to all clusters. */
export function RoundBar({ session, lobby }: SessionProps) {
  const botCount = lobby.clusters.flatMap(cluster => cluster.seats).filter(seat => seat.playedBy !== 'student').length
  const soundLabel = soundOn.value ? texts.soundOff : texts.soundOn
  return (
    <header class="instructor-view-bar">
      <Wordmark />
      <h1 class="sr-only">{texts.round(session.mission()?.title ?? '', lobby.round)}</h1>
      <button
        type="button"
        class="bar-code"
        onClick={() => {
          session.sheet.value = 'share'
        }}
      >
        <QrCode text={joinUrl(lobby.code)} sizePx={42} label={directTexts.share.button} />
        <span>
          <small>{texts.code}</small>
          <b class="mono">{formatClassCode(lobby.code)}</b>
        </span>
      </button>
      <button
        type="button"
        class="bar-lines"
        onClick={() => {
          session.sheet.value = 'people'
        }}
      >
        <span>
          <b>{directTexts.people.button(lobby.here)}</b>
        </span>
        <span>{directTexts.people.bots(botCount)}</span>
      </button>
      <span class="bar-right">
        <button
          type="button"
          class="bar-sound"
          aria-pressed={soundOn.value}
          aria-label={soundLabel}
          title={soundLabel}
          onClick={toggleSound}
        >
          <Icon name={soundOn.value ? 'sound' : 'mute'} />
        </button>
        <TimeLeft session={session} lobby={lobby} />
        <Button kind="quiet" label={texts.extendLabel} title={texts.extendLabel} onClick={() => extendRound(session)}>
          {texts.extend}
        </Button>
        <SegmentedControl
          label={texts.speed}
          value={lobby.speed}
          onChange={speed => {
            void session.command({ kind: 'speed', speed })
          }}
          options={allowedSpeeds(lobby.level).map(value => ({ value, label: `${value}x` }))}
        />
        <Button
          icon="step"
          disabledReason={lobby.paused ? null : texts.stepRefused}
          onClick={() => stepToNextEvent(session)}
        >
          {texts.step}
        </Button>
        <Button
          icon={lobby.paused ? 'play' : 'pause'}
          pressed={lobby.paused}
          onClick={() => {
            void session.command({ kind: lobby.paused ? 'resume' : 'pause' })
          }}
        >
          {lobby.paused ? texts.goOn : texts.pause}
        </Button>
        <EndRoundButton session={session} />
        <Button
          kind="halt"
          icon="halt"
          onClick={() => {
            void session.command({ kind: 'halt', cluster: null })
          }}
        >
          {texts.halt}
        </Button>
      </span>
    </header>
  )
}

/** Advances all clusters to the time of the selected cluster's next event. */
export function stepToNextEvent(session: InstructorSession): void {
  void session.command({ kind: 'step', cluster: selectedCluster(session)?.cluster ?? null })
}

/** Extends the round by one minute. */
export function extendRound(session: InstructorSession): void {
  void session.command({ kind: 'extend' })
}

function EndRoundButton({ session }: { session: InstructorSession }) {
  const [isConfirming, setIsConfirming] = useState(false)
  useEffect(() => {
    if (!isConfirming) return
    const timer = setTimeout(() => setIsConfirming(false), 4_000)
    return () => clearTimeout(timer)
  }, [isConfirming])
  return (
    <Button
      icon="flag"
      onClick={() => {
        if (isConfirming) void session.command({ kind: 'end' })
        else setIsConfirming(true)
      }}
    >
      {isConfirming ? texts.reallyEnd : texts.end}
    </Button>
  )
}

function TimeLeft({ session, lobby }: SessionProps) {
  subscribeToTicks(session)
  const name = texts.round(session.mission()?.title ?? '', lobby.round)
  return (
    <span class="bar-lines bar-time">
      <span title={name}>{name}</span>
      <span>
        <b>{formatDuration(remainingMsAt(lobby, performance.now()))}</b> {texts.left}
      </span>
    </span>
  )
}
