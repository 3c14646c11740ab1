import '../../style/index.css'
import '../../style/styleguide.css'
import { signal } from '@preact/signals'
import {
  Button,
  ClassCodeInput,
  ConnectionBadge,
  FogPanel,
  InvariantStatus,
  MiniTopology,
  NodeGlyph,
  PacketGlyph,
  QrCode,
  SegmentedControl,
  ShortcutButton,
  Slider,
  Stage,
  StatePanel,
  TopBar,
  InboxCard,
  FaultChip,
  Icon,
  Notice,
  PartitionGlyph,
} from '../../components/index.ts'
import { mount } from '../../components/mount.ts'
import { sampleScene } from '../../phaser/sample.ts'
import type { NodeGlyphProps } from '../../components/index.ts'
import { TallyChart } from '../../components/tally.tsx'
import { Lanes } from '../../components/lanes/lanes.tsx'
import type { Overview, StateSpan } from '../../model/lanes/overview.ts'

const sampleStates = (...states: [toMs: number, fill: StateSpan['fill'], text: string][]): StateSpan[] =>
  states.map(([toMs, fill, text], n) => ({ id: '', fromMs: states[n - 1]?.[0] ?? 0, toMs, fill, text, shortText: '' }))

const SAMPLE_OVERVIEW: Overview = {
  endMs: 300_000,
  faults: [{ id: '', fromMs: 120_000, toMs: 220_000, text: 'Crash A', nodes: ['A'] }],
  lanes: [
    {
      node: 'A',
      states: sampleStates([120_000, 'full', 'T1 leader'], [220_000, 'down', 'down'], [300_000, 'empty', 'T2']),
      mistakes: [],
      interceptedMs: [90_000, 96_000, 102_000],
    },
    {
      node: 'B',
      states: sampleStates([140_000, 'empty', 'T1 follower'], [190_000, 'third', 'T2'], [300_000, 'full', 'T2 leader']),
      mistakes: [{ id: '', atMs: 110_000, text: 'Voted twice' }],
      interceptedMs: [],
    },
  ],
  shades: [
    { fill: 'third', text: 'candidate' },
    { fill: 'full', text: 'leader' },
  ],
  violations: [{ id: '', atMs: 156_000, text: 'Violated: One leader per term' }],
  requests: [40, 44, 160, 250].map(second => ({ id: '', atMs: 1_000 * second, isServed: second !== 160 })),
}

/** Samples of inbox cards, faults and violations. */
function CardSamples() {
  return (
    <>
      <section data-part="inbox">
        <h3>Inbox</h3>
        <InboxCard
          packet={{ family: 'ask' }}
          sentence="D asks for your vote in term 3"
          explanation="You: Grant."
          kind="RequestVote"
          age="1 s ago"
        />
        <InboxCard packet={{ family: 'beat' }} sentence="A says it leads term 2" kind="heartbeat" age="7 s ago" />
        <Notice>D wants your vote.</Notice>
        <Notice kind="error">Your network is gone. A bot plays C until you are back.</Notice>
      </section>
      <section data-part="faults">
        <h3>Faults</h3>
        <FaultChip
          icon="delay"
          title="Delay A B of Tern"
          detail="asked 2,500 ms, got 2,504"
          secondsLeft={26}
          secondsTotal={45}
        />
        <h3>Partition</h3>
        <PartitionGlyph label="a partition" />
        <h3>Tally</h3>
        <TallyChart
          label="What the class thinks"
          options={[
            { label: 'It cannot know', count: 9, note: 'your answer', own: true },
            { label: 'Its lease runs out', count: 14, note: null, own: false },
            { label: 'A client tells it', count: 0, note: null, own: false },
          ]}
        />
        <p class="quiet">
          <Icon name="cut" /> <Icon name="skew" /> <Icon name="disk" /> <Icon name="memory" /> <Icon name="loss" />{' '}
          <Icon name="oneway" /> <Icon name="book" /> <Icon name="people" /> <Icon name="eye" />
        </p>
      </section>
    </>
  )
}

const code = signal('K7M')
const speed = signal(1)
const loss = signal(10)
const noop = () => undefined

/** Samples of buttons and inputs. */
export function ControlSamples() {
  return (
    <section data-part="keys">
      <h3>Shortcut buttons</h3>
      <div class="guide-row">
        <ShortcutButton shortcut={1} label="Grant" state="hot" onPress={noop} />
        <ShortcutButton shortcut={2} label="Deny" state="hot" onPress={noop} />
        <ShortcutButton shortcut={5} label="Start an election" consequence="for term 3" onPress={noop} />
        <ShortcutButton shortcut={6} label="Held down" state="pressed" onPress={noop} />
        <ShortcutButton
          shortcut={1}
          label="Grant again?"
          state="warned"
          reason="You voted for A in term 2. Press again to vote twice."
          onPress={noop}
        />
        <ShortcutButton shortcut={3} label="Renew" state="refused" reason="you hold no lease" onPress={noop} />
      </div>
      <h3>Buttons</h3>
      <div class="guide-row">
        <Button icon="halt" kind="halt">
          Halt chaos
        </Button>
        <Button kind="primary" iconAfter="right">
          Join the class
        </Button>
        <Button icon="pause">Pause all</Button>
        <Button kind="light">Next fact</Button>
        <Button disabledReason="No cluster is chosen.">Crash one</Button>
      </div>
      <h3>Inputs</h3>
      <SegmentedControl
        label="Speed"
        value={speed.value}
        onChange={value => {
          speed.value = value
        }}
        options={[0.5, 1, 2, 4].map(value => ({ value, label: `${value}x` }))}
      />
      <Slider
        label="Loss"
        min={0}
        max={50}
        value={loss.value}
        text={`${loss.value}%`}
        onInput={value => {
          loss.value = value
        }}
      />
      <ClassCodeInput
        label="Code on the projector"
        value={code.value}
        onChange={value => {
          code.value = value
        }}
      />
      <div class="guide-row">
        <QrCode text="http://netsplit.local/K7M4QX" />
      </div>
    </section>
  )
}

const lastPartition = signal('none drawn')

/** Shows the instructor's stage, on which a partition can be drawn. */
export function StageSample({ theme }: { theme: 'dark' | 'light' }) {
  return (
    <>
      <div class="guide-stage">
        <Stage
          scene={sampleScene}
          theme={theme}
          onDrawPartition={sides => {
            lastPartition.value = (sides ?? []).map(side => side.join(' ')).join(' from ')
          }}
          label="Heron, as it is"
        />
      </div>

      <span class="quiet">Partition: {lastPartition.value}</span>
    </>
  )
}

const NODE_SAMPLES: readonly (NodeGlyphProps & { name: string })[] = [
  { name: 'follower', glyph: 'C', badge: 'T2' },
  { name: 'candidate', glyph: 'C', fill: 'third', badge: 'T3' },
  { name: 'leader', glyph: 'C', fill: 'full', isLeader: true, badge: 'T3' },
  { name: 'you', glyph: 'C', isOwn: true, ring: { fraction: 0.66 } },
  { name: 'bot', glyph: 'C', shape: 'square', badge: 'T2' },
  { name: 'paused', glyph: 'C', state: 'paused', badge: 'T3' },
  { name: 'crashed', glyph: 'C', state: 'crashed', badge: 'T3' },
  { name: 'heard', glyph: 'C', ring: { fraction: 0.7 } },
  { name: 'suspected', glyph: 'C', state: 'suspected' },
  { name: 'never heard', glyph: 'C', state: 'silent' },
  { name: 'you lead', glyph: 'C', isOwn: true, fill: 'full', isLeader: true, badge: 'T3' },
]

const PACKET_SAMPLES = [
  { name: 'beat', family: 'beat' },
  { name: 'ask', family: 'ask' },
  { name: 'answer, yes', family: 'answer' },
  { name: 'answer, no', family: 'answer', hollow: true },
  { name: 'order', family: 'order' },
  { name: 'client', family: 'client' },
] as const

/** Samples of node, packet and invariant status symbols. */
export function SymbolSamples() {
  return (
    <section>
      <h3>Node</h3>
      <div class="guide-grid" data-part="nodes">
        {NODE_SAMPLES.map(({ name, ...node }) => (
          <figure>
            <NodeGlyph {...node} sizePx={72} label={name} />
            <figcaption>{name}</figcaption>
          </figure>
        ))}
      </div>
      <h3>Packet</h3>
      <div class="guide-grid" data-part="packets">
        {PACKET_SAMPLES.map(({ name, ...packet }) => (
          <figure>
            <PacketGlyph {...packet} label={name} />
            <figcaption>{name}</figcaption>
          </figure>
        ))}
      </div>
      <div data-part="judge">
        <MiniTopology
          partitionIndex={2}
          nodes={[
            { id: 'A', shape: 'circle', fill: 'full', isLeader: true, state: 'ok' },
            { id: 'B', shape: 'square', fill: 'empty', isLeader: false, state: 'ok' },
            { id: 'C', shape: 'circle', fill: 'empty', isLeader: false, state: 'paused' },
            { id: 'D', shape: 'circle', fill: 'third', isLeader: false, state: 'ok' },
            { id: 'E', shape: 'circle', fill: 'empty', isLeader: false, state: 'crashed' },
          ]}
        />
        <h3>Invariant status</h3>
        <InvariantStatus state="kept" invariant="One vote per term" note="held 5 times" />
        <InvariantStatus state="untried" invariant="Old leader steps down" note="not exercised" />
        <InvariantStatus state="broken" invariant="No stale reply" note="violated once" />
        <InvariantStatus state="due" invariant="Leader returns in time" note="due in 0:30" />
      </div>
    </section>
  )
}

/** Shows every component in every state, in one theme. */
function StyleGuide({ theme }: { theme: 'dark' | 'light' }) {
  return (
    <div class="guide" data-theme={theme}>
      <h2>{theme === 'dark' ? 'Dark' : 'Light'}</h2>
      <div data-part="bar">
        <TopBar
          left={
            <>
              <b>Leader election</b>
              <span class="quiet">round 2 of 3</span>
            </>
          }
          right={
            <>
              <ConnectionBadge state="fine" latencyMs={38} />
              <ConnectionBadge state="slow" latencyMs={640} />
              <ConnectionBadge state="gone" />
            </>
          }
        />
      </div>
      <div class="guide-columns">
        <SymbolSamples />
        <ControlSamples />
        <CardSamples />
      </div>
      <div data-part="state-panel">
        <StatePanel
          items={[
            { label: 'You are', value: 'C', note: 'Brisk Otter' },
            { label: 'Role', value: 'Follower' },
            { label: 'Term', value: 2 },
            { label: 'Timeout', value: '18 s' },
          ]}
        />
      </div>
      <div class="guide-band" data-part="lanes">
        <Lanes overview={SAMPLE_OVERVIEW} />
      </div>
      <StageSample theme={theme} />
      <div class="guide-fog" data-part="fog">
        <FogPanel>
          <h2>Dots are unknown.</h2>
        </FogPanel>
      </div>
    </div>
  )
}

mount(
  <main class="guide-page">
    <h1>Style guide</h1>
    {(['dark', 'light'] as const).map(theme => (
      <StyleGuide theme={theme} />
    ))}
  </main>,
)
