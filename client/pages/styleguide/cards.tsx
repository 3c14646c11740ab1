import {
  ViolationItem,
  InboxCard,
  FaultChip,
  Icon,
  ShortcutButton,
  Notice,
  RequestTicket,
  PartitionGlyph,
  TallyChart,
} from '../../components/index.ts'

const noop = () => undefined

/** Samples of inbox cards, requests, faults and violations. */
export function CardSamples() {
  return (
    <>
      <section data-part="inbox">
        <h3>Inbox</h3>
        <InboxCard
          state="hot"
          packet={{ family: 'ask', glyph: 'R' }}
          sentence="D asks for your vote in term 3"
          explanation="You are in term 2. You have not voted in term 3."
          kind="REQUEST_VOTE"
          age="0.4 s ago"
        >
          <ShortcutButton shortcut={1} label="Grant" state="hot" onPress={noop} />
          <ShortcutButton shortcut={2} label="Deny" state="hot" onPress={noop} />
        </InboxCard>
        <InboxCard
          state="new"
          packet={{ family: 'beat', glyph: 'H' }}
          sentence="A says it leads term 2"
          kind="HEARTBEAT"
          age="1.1 s ago"
        />
        <InboxCard
          state="done"
          packet={{ family: 'answer', glyph: 'Y' }}
          sentence="D votes for you in term 1"
          explanation="Term 1 is over."
          kind="VOTE"
          age="4.2 s ago"
        />
        <InboxCard
          state="old"
          packet={{ family: 'beat', glyph: 'H' }}
          sentence="A says it leads term 2"
          kind="HEARTBEAT"
          age="7.2 s ago"
        />
        <Notice>D wants your vote.</Notice>
        <Notice kind="error">Your network is gone. A bot plays C until you are back.</Notice>
      </section>
      <section data-part="requests">
        <h3>Requests</h3>
        <RequestTicket
          isActive
          command="get color"
          secondsLeft={6}
          secondsTotal={18}
          localState={
            <>
              You hold <code>blue</code>. You believe A leads.
            </>
          }
        >
          <ShortcutButton shortcut={3} label="Answer" consequence="blue" state="hot" onPress={noop} />
          <ShortcutButton shortcut={4} label="Redirect" consequence="to A" state="hot" onPress={noop} />
        </RequestTicket>
        <RequestTicket
          isActive={false}
          command="put color=red"
          secondsLeft={4}
          secondsTotal={18}
          localState="Next in the queue."
          onPick={noop}
        />
        <h3>Faults</h3>
        <FaultChip
          icon="delay"
          title="Delay A B of Tern"
          detail="asked 2,500 ms, got 2,504"
          secondsLeft={26}
          secondsTotal={45}
          onStop={noop}
        />
        <ViolationItem
          invariant="no-stale-serve"
          severity="severe"
          time="Heron 02:36.2"
          sentence="A, partitioned since 02:14, answered blue to get color."
          witnessLabel="Show the witness, 5 facts"
          onWitness={noop}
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
          <Icon name="oneway" /> <Icon name="book" /> <Icon name="people" /> <Icon name="eye" /> <Icon name="fork" />
        </p>
      </section>
    </>
  )
}
