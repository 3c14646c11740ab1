import { formatList } from '../../../i18n/format.ts'
import type { Tally } from '../state.ts'
import type { PlayText } from './en.ts'

const orders = { attack: 'Ataque', retreat: 'Retirada' }
const nouns = { attack: 'ataque', retreat: 'retirada' }
const did = { attack: 'atacó', retreat: 'se retiró' }
const majorityLegend = ({ needed, total }: Tally): string =>
  `Ataca con ${needed} de ${total} votos; si no llegarán, retírate`
const relayLegend = 'Reenvía tu orden; si no llegó a tiempo, retirada'

export const spanish: PlayText = {
  goal: 'Los leales deben coincidir.',
  board: {
    you: 'tú',
    battle: number => `Batalla ${number}`,
    battles: 'Batallas',
    phases: { order: 'Orden', relay: 'Reenvío', decide: 'Decisión' },
    commander: 'Comandante',
    traitor: 'Traidor',
    votes: 'Votos',
    theirVotes: 'Votos',
    army: 'Ejército',
    orders,
    lies: { ...nouns, 'late-attack': 'un ataque tardío', silence: 'nada' },
    outcomes: {
      attack: 'Todos atacan',
      retreat: 'Se retiran',
      split: 'Divididos',
      disobeyed: 'Orden incumplida',
      open: 'Sin decidir',
    },
    needed: votes => `Mínimo ${votes}`,
    secondsLeft: seconds => `${seconds} s`,
    late: 'tarde',
    suppose: node => `¿Puede ${node} ser el traidor?`,
    whatIf: node => `¿Y si miente ${node}?`,
    suspectSlider: 'El supuesto traidor',
    possible: 'posible',
    impossible: 'imposible',
    changeHint: 'Pulsa para cambiarlos',
    changeLie: node => `Cambiar lo que envías a ${node}`,
    youAreTraitor: 'Eres el traidor.',
    winningMove: '¡Jugada ganadora!',
    commands: node => `Manda ${node}.`,
    sends: (from, to, lie) => `${from} envía ${lie} a ${to}.`,
    said: {
      counted: (node, order) => `${node} dice: ${order}.`,
      unsigned: (node, order) => `${node} dice, sin firma: ${order}.`,
      missing: node => `${node} no llegó a tiempo.`,
      due: node => `Aún nada de ${node}.`,
    },
    decided: { attack: 'Tu ejército ataca.', retreat: 'Tu ejército se retira.' },
  },
  cards: {
    youCommand: 'Mandas en esta batalla, y eres leal.',
    orderRule: 'Tú eliges. Todos reciben **la misma orden**.',
    attackOnlyRule: 'Aquí un comandante leal **siempre ordena atacar**.',
    orderAll: { attack: 'Ordenar ataque', retreat: 'Ordenar retirada' },
    order: {
      due: commander => `Eres leal. Aún falta la orden de ${commander}.`,
      arrived: commander => `Eres leal. Llegó la orden de ${commander}.`,
      missing: commander => `La orden de ${commander} perdió el plazo.`,
    },
    relayRule: 'Transmite **lo que recibiste**. Una orden tardía cuenta como retirada.',
    relay: { attack: 'Reenviar ataque', retreat: 'Reenviar retirada' },
    wait: 'Esperar',
    youAreTraitor: 'Eres el traidor. Haz que un leal cuente mal.',
    youAreTraitorOfThree: 'Eres el traidor. Divide a los generales leales.',
    betrayRule: 'Elige cada mensaje. Un traidor solo gana si **alguien incumple una regla**.',
    betrayThreeRule: 'Elige el mensaje. Con **solo tres generales**, una mentira puede ganar.',
    sendThese: 'Enviar estos',
    tryAnother: 'Probar otras mentiras',
    sendNothing: 'No enviar nada',
    armyAsks: due =>
      `Tu ejército pide una decisión.${due === 0 ? '' : due === 1 ? ' Falta 1 voto.' : ` Faltan ${due} votos.`}`,
    decideRules: {
      majority: ({ needed, total }) =>
        `Ataca con **${needed} de ${total} votos**. Retírate si no llegarán a ${needed}. Los tardíos son retirada.`,
      signatures: () => 'Obedece si acabas con **una sola orden firmada**. Si no, retírate.',
      'own-order': () => 'Un comandante leal **cumple su propia orden**.',
    },
    traitorDecideRule: 'El traidor elige libremente: solo **los leales** deben coincidir.',
    decide: { attack: 'Atacar', retreat: 'Retirarse' },
    whoLied: '¿Quién es el traidor? Esto no puntúa.',
    accuseRule: 'Señala a alguien solo si **nadie más es posible**.',
    commander: node => `Comandante ${node}`,
    lieutenant: node => `Teniente ${node}`,
    cannotKnow: 'No se sabe',
  },
  status: {
    awaitsOrder: commander => `Esperas la orden de ${commander}.`,
    lateOrder: 'Un traidor puede retenerla. Tras la fase Orden, **cuenta como retirada**.',
    ordered: 'Tu orden ha salido. Ahora los tenientes la comparan.',
    relayed: 'Tu reenvío ha salido. Mira cómo llegan los votos.',
    armyWaits: 'Tu ejército necesita **una decisión** en cada batalla: atacar o retirarse.',
    ended: {
      attack: battle => `Batalla ${battle}: tu ejército ataca.`,
      retreat: battle => `Batalla ${battle}: tu ejército se retira.`,
    },
    testSuspects: '¿Quién mintió? Usa las flechas del tablero para **probar con cada general**.',
    proven: node => `Tus votos **prueban que ${node} mintió**, si hay un solo traidor y ningún enlace lento.`,
    unproven: '**No puedes saber** quién mintió: varios encajan con tus votos. El acuerdo no lo necesita.',
    unexplained: '**Un solo traidor no explica** tus votos, así que algo más ha fallado.',
    orderHolds: 'Un teniente que miente **no puede anular tu orden**. Compruébalo con las flechas.',
    willLie: 'Eres **el traidor** de esta batalla. Podrás mentir sobre la orden cuando llegue.',
    liesSplit: 'Deberías ganar: tu jugada divide a quienes siguen las reglas.',
    liesFail: 'Tus mentiras solas ganan únicamente si un leal cuenta mal.',
    outvoted: 'Cuatro o más superan a un traidor. **Entre tres, mentir puede ganar**: prueba «Tres generales».',
    signaturesHold: 'Aquí mentir no sirve, porque **nadie puede falsificar** la firma del comandante.',
    tooFew: '**Tres generales son pocos**: una mentira da un empate, y un empate es retirada.',
  },
  tally: {
    served: ({ count }) => (count === 1 ? 'batalla decidida' : 'batallas decididas'),
    gaveUp: () => 'sin decidir',
  },
  result: {
    firstStar: 'Decisión a tiempo',
    served: 'Decisiones a tiempo',
    shortfall: {
      'none-served': 'Ningún general decidió a tiempo.',
      'few-served': 'Menos de la cuarta parte de las decisiones llegó a tiempo.',
      violation: 'Los generales decidieron, pero se violó un invariante.',
    },
  },
  coach: {
    relay: {
      success: {
        title: 'Cada reenvío es un voto.',
        text: 'Miente E o el comandante. **Hay que obedecer a un comandante leal**, y tres votos superan una mentira.',
      },
      otherOptions: {
        retreat: {
          title: 'Serías un segundo mentiroso.',
          text: 'Los demás superan a un traidor, pero no a dos. Con tu voto falso, el traidor **los divide**.',
        },
        wait: {
          title: 'Los demás necesitan tu voto.',
          text: 'Un voto que falta cuenta como retirada. Junto con la mentira del traidor, podría **dividirlos**.',
        },
      },
    },
    majority: {
      success: {
        title: 'Los cuatro tenientes se retiran.',
        text: 'El comandante te mintió. Los demás tienen **los mismos cuatro votos**, y deciden como tú.',
      },
      otherOptions: {
        attack: {
          title: 'Atacarías en solitario.',
          text: 'El comandante puede ser el traidor. Tu orden es solo **un voto de cuatro**.',
        },
        wait: { title: 'Ya tienes todos los votos.', text: 'Nada puede cambiar el recuento, y tu ejército espera.' },
      },
    },
    decidingVote: {
      success: {
        title: 'El voto de E dio un empate.',
        text: 'Atacar exige más de la mitad, así que **un empate es retirada** para todos.',
      },
      otherOptions: {
        attack: {
          title: 'Dos votos no son mayoría.',
          text: 'Si E dice retirada, los demás se retiran y tú **atacas en solitario**.',
        },
        retreat: {
          title: 'El ataque aún es posible.',
          text: 'Si E dice ataque, los demás tienen tres votos y **atacan sin ti**.',
        },
      },
    },
    traitor: {
      introduction: {
        title: 'Ahora eres el traidor.',
        text: 'Cambia tus mensajes y mira los votos de la derecha. **Una votación ajustada invita a contar mal.**',
      },
      success: {
        title: 'Solo ganas si alguien cuenta mal.',
        text: 'Todos tienen **los mismos votos** y coinciden. Entre tres generales, mentir puede ganar: juégalo tras esta ronda.',
      },
      otherOptions: {
        silence: {
          title: 'El silencio cuenta como retirada.',
          text: 'Todos se retiran, así que **siguen de acuerdo**. Prueba a mentir.',
        },
      },
    },
  },
  debrief: {
    chose: {
      order: { attack: 'Ordenaste ataque.', retreat: 'Ordenaste retirada.' },
      relay: { attack: 'Reenviaste ataque.', retreat: 'Reenviaste retirada.' },
      decide: { attack: 'Atacaste.', retreat: 'Te retiraste.' },
    },
    choseEarly: {
      relay: { attack: 'Reenviaste ataque en vez de esperar.', retreat: 'Reenviaste retirada en vez de esperar.' },
      decide: { attack: 'Atacaste en vez de esperar.', retreat: 'Te retiraste en vez de esperar.' },
    },
    violations: {
      agreement: 'Los ejércitos leales se dividieron.',
      validity: 'No se cumplió la orden de un comandante leal.',
      termination: 'Un ejército leal nunca recibió una decisión.',
    },
    youWon: '¡Ganaste como traidor!',
    traitorWon: 'Ganó el traidor.',
    assumptionBroken: 'Falló un supuesto del algoritmo.',
    remedies: {
      'enough-generals': 'Las reglas no pueden evitarlo. Hacen falta **cuatro generales** para superar a un traidor.',
      'one-traitor': 'Las reglas no pueden evitarlo. Dos traidores exigen **un segundo paso de reenvío**.',
      synchrony: 'Las reglas no pueden evitarlo. Necesitan que **todo mensaje leal llegue a tiempo**.',
    },
    waited: 'Esperaste.',
    guessed: 'Apostaste por quién mintió.',
    lied: 'Planeaste tus mentiras.',
    setThreshold: votes => `Fijaste en ${votes} los votos para atacar.`,
    split: 'Los ejércitos leales se dividieron, y ganó el traidor.',
    disobeyed: 'No se cumplió la orden de un comandante leal, y ganó el traidor.',
    neverDecided: 'Tu ejército nunca recibió una decisión.',
    sound: 'Es lo que te pide el algoritmo.',
    delayed: 'Ya sabías lo suficiente para actuar.',
    lostAnyway: 'Eso incumple la regla. El traidor ganó esta batalla, aunque la causa fue otra.',
    harmless: 'Eso incumple una regla con la que cuentan los demás generales.',
    risked: 'Eso podría haber dividido a los ejércitos leales.',
    wrongAmongThree: 'Eso incumple la regla, aunque entre tres generales un traidor puede ganar igualmente.',
    imagined: traitor => `Batalla imaginaria, con ${traitor} como traidor`,
    risks: {
      'late-relay':
        '**Tras el plazo, reenvía retirada.** Un traidor puede retrasar su orden para que tu reenvío solo llegue a tiempo a algunos.',
      'early-relay': '**Espera la orden** o su plazo. Adivinar mal es una segunda mentira, y un traidor puede usarla.',
      'early-decision': '**Espera el voto pendiente.** Puede hacer que los demás decidan lo contrario.',
      'second-liar':
        '**Reenvía solo lo que recibiste.** Si no, eres un segundo mentiroso y el traidor puede usar tu voto.',
      'other-votes': '**Sigue el recuento.** Si no, los demás pueden hacer lo contrario.',
    },
    sawAsTraitor: 'Eras **el traidor**.',
    sawAsCommander: 'Eras **el comandante**.',
    sawOrder: {
      attack: 'Tu orden era **ataque**.',
      retreat: 'Tu orden era **retirada**.',
      due: 'Aún no había llegado **ninguna orden**.',
      missing: 'La orden había **perdido su plazo**.',
    },
    sawVotes: ({ attacks, total, due }) =>
      `Tenías **${attacks} de ${total}** votos de ataque${due === 0 ? '' : `, con ${due} por llegar`}.`,
    sawSignatures: 'Solo contaban las órdenes con **la firma del comandante**.',
    general: (node, name) => (name === undefined ? node : `${node} (${name})`),
    truth: (battle, traitors, isCommanderTraitor) =>
      traitors.length > 1
        ? `En la batalla ${battle}, **${formatList(traitors, 'y')} eran los traidores.**`
        : `En la batalla ${battle}, el ${isCommanderTraitor ? 'comandante' : 'teniente'} **${traitors[0]} era el traidor.**`,
    adviceToTraitor: 'Busca **una votación ajustada**, donde un descuido divide a los ejércitos.',
    adviceToCommander: 'Da pronto **una sola orden**, y cúmplela tú también.',
    useMajority: votes => `**Ataca con ${votes} votos**, como los demás generales leales.`,
    relayAdvice: {
      attack: '**Reenvía ataque.** Todos deben contar el mismo voto tuyo.',
      retreat: '**Reenvía retirada.** Todos deben contar el mismo voto tuyo.',
      due: '**Espera la orden** o su plazo. Adivinar puede ser una segunda mentira.',
      missing: '**Reenvía retirada**, aunque llegue tarde un ataque.',
    },
    decideAdvice: {
      attack: ({ needed }) => `**Ataca** con ${needed} votos o más, fuera cual fuera tu orden.`,
      retreat: ({ needed }) =>
        `**Retírate** si el ataque no puede llegar a ${needed} votos, fuera cual fuera tu orden.`,
      wait: () => '**Espera** mientras un voto pendiente pueda cambiar el resultado.',
    },
    signedAdvice: {
      attack: '**Ataca** si esa es la única orden firmada.',
      retreat: '**Retírate** salvo que ataque sea la única orden firmada.',
      wait: '**Espera**: el otro teniente puede tener otra orden firmada.',
    },
  },
  cause: {
    symptoms: {
      agreement: {
        symptom: 'Los ejércitos leales se dividieron',
        invariant: 'Todos los tenientes leales deciden lo mismo, diga lo que diga el traidor.',
      },
      validity: {
        symptom: 'No se cumplió la orden de un comandante leal',
        invariant: 'Si el comandante es leal, todo general leal cumple su orden.',
      },
    },
    mistakes: {
      falseRelay: m => ({
        legend: relayLegend,
        headline: `El nodo ${m.node} reenvió una orden que no recibió`,
        sentence: `El nodo ${m.node} era leal, pero reenvió ${nouns[m.order]}. Así hubo dos mentirosos.`,
        evidence: 'El reenvío difiere de la orden',
        advice: 'Reenvía justo lo que recibiste. Los demás solo pueden superar una mentira.',
      }),
      earlyRelay: m => ({
        legend: relayLegend,
        headline: `El nodo ${m.node} reenvió una suposición`,
        sentence: `El nodo ${m.node} reenvió ${nouns[m.order]} antes de recibir su orden. Así hubo dos mentirosos.`,
        evidence: 'La orden aún no había llegado',
        advice: 'Espera la orden o su plazo antes de reenviar.',
      }),
      earlyDecision: m => ({
        legend: majorityLegend(m),
        headline: `El nodo ${m.node} decidió demasiado pronto`,
        sentence: `El nodo ${m.node} ${did[m.order]} con ${m.attacks} votos de ataque y ${m.due} por llegar.`,
        evidence: 'El resultado seguía abierto',
        advice: 'Espera mientras un voto pendiente pueda cambiar el resultado.',
      }),
      againstMajority: m => ({
        legend: majorityLegend(m),
        headline: `El nodo ${m.node} no siguió los votos`,
        sentence: `El nodo ${m.node} ${did[m.order]} con ${m.attacks} de ${m.total} votos de ataque.`,
        evidence: m.order === 'attack' ? `Atacar exige ${m.needed} votos` : `Con ${m.needed} votos se ataca`,
        advice: 'Sigue a la mayoría, incluso contra tu orden. Empates y votos tardíos son retirada.',
      }),
      signatures: m => ({
        legend: 'Ataca solo si esa acaba siendo la única orden firmada',
        headline: `El nodo ${m.node} no siguió las órdenes firmadas`,
        sentence: `El nodo ${m.node} ${did[m.order]}, aunque sus órdenes firmadas no lo pedían.`,
        evidence: 'Solo cuentan las órdenes firmadas',
        advice: 'Espera el reenvío, y obedece solo si tienes exactamente una orden firmada.',
      }),
      ownOrder: m => ({
        legend: 'Un comandante leal, con la bandera, cumple su orden',
        headline: `El nodo ${m.node} actuó contra su propia orden`,
        sentence: `El nodo ${m.node} mandaba, y luego ${did[m.order]} contra su propia orden.`,
        evidence: 'Había dado la otra orden',
        advice: 'Si eres el comandante, haz lo que ordenaste a los demás.',
      }),
    },
    orders,
    noOrder: { due: 'aún no', missing: 'tarde' },
    traitor: 'Traidor',
    order: 'Orden',
    relayed: 'Reenvío',
    forAttack: 'De ataque',
    army: 'Ejército',
    outOf: (count, total) => `${count} de ${total}`,
    due: count => `${count === 1 ? 'falta' : 'faltan'} ${count}`,
    battleBegins: 'Empieza la batalla',
    traitorLies: 'El traidor miente',
    armiesMove: 'Los ejércitos se mueven',
    relays: node => `El nodo ${node} reenvía`,
    decides: node => `El nodo ${node} decide`,
    isTraitor: node => `El nodo ${node} era el traidor de esta batalla.`,
    lied: node => `El nodo ${node} era el traidor. Sus mentiras solas no podían dividir a los demás.`,
    split: battle => `En la batalla ${battle}, un ejército leal atacó mientras otro se retiraba.`,
    disobeyed: (node, commander) =>
      `El ejército del nodo ${node} hizo lo contrario de lo que ordenó el nodo ${commander}.`,
  },
  unmask: {
    you: 'tú',
    battle: 'Batalla',
    wins: 'Ganadas',
    split: 'rota',
    nobodyWon: 'Ningún traidor dividió a los generales leales.',
    bestTraitors: (names, wins) =>
      `${names.length === 1 ? 'Mejor traidor' : 'Mejores traidores'}: ${formatList(names, 'y')}, con ${wins} ${wins === 1 ? 'victoria' : 'victorias'}.`,
    summary: (battle, traitors, isSplit) =>
      `En la batalla ${battle}, la traición de ${formatList(traitors, 'y')} ${isSplit ? 'triunfó' : 'fracasó'}.`,
    legend: 'El antifaz señala al traidor, que gana si los leales se dividen o desobedecen a un comandante leal.',
    accusations: (hits, count) => `Tus acusaciones: **${hits} de ${count}** acertadas.`,
    outvoted:
      'Cuatro generales o más que siguen las reglas superan a un traidor. **Entre tres, mentir puede ganar**: prueba ahora «Tres generales».',
    bound: 'Sin firmas hacen falta **al menos 4 generales** para tolerar un traidor, y 7 para tolerar dos.',
  },
  limits: {
    three: {
      headline: '¿Por qué tres generales no toleran un traidor?',
      titles: { C: 'Miente el teniente C', B: 'Miente el comandante B' },
      holds: 'A tiene',
      verdicts: { C: 'A debe obedecer a B', B: 'Obedecen: división' },
      summary:
        'Dos batallas. En una, B ordena atacar y C miente. En la otra, B ordena ataque a A y retirada a C. En ambas, A tiene un ataque y una retirada.',
      notes: [
        'Hay que obedecer a un comandante leal: a la izquierda, A ataca. A la derecha tiene **los mismos votos**, y también ataca. C obedece su orden: división.',
        'Un cuarto general desharía el empate. Para superar a f traidores hacen falta **3f + 1 generales**.',
      ],
    },
    two: {
      headline: '¿Y si mienten el comandante B y el teniente G?',
      titles: { first: 'Un reenvío', second: 'Reenviar los reenvíos' },
      relayed: { first: '«B me dijo…»', second: '«G me dijo…»' },
      army: 'Ejército',
      verdicts: { first: 'Voto distinto: división', second: 'Mismo voto: retirada' },
      summary:
        'Siete generales. Tras un paso de reenvío, A y C cuentan ataque por G y atacan, mientras D, E y F se retiran. Tras otro, todos cuentan retirada por G y se retiran.',
      notes: [
        'Atacar exige 4 votos. Las mentiras de B dan 3 a todos, y **G da el cuarto solo a A y C**.',
        'A la derecha comparan lo que les dijo G. La mayoría oyó retirada, y **todos cuentan retirada por G**. Dos traidores exigen dos pasos de reenvío.',
      ],
    },
  },
  closing: {
    algorithm: 'Acuerdo bizantino',
    origin: 'Lamport, Shostak y Pease (1982) lo llaman OM(1), por mensajes orales (sin firma) y 1 traidor.',
    terms: [
      { term: 'Fallo bizantino', definition: 'Un nodo se comporta de forma arbitraria, y puede mentir.' },
      { term: 'Contradicción (equivocation)', definition: 'Decir cosas distintas a nodos distintos.' },
      {
        term: '3f + 1',
        definition: 'Los nodos necesarios para tolerar f traidores sin firmas. PBFT usa los mismos.',
      },
      { term: 'Sincronía', definition: 'Los mensajes llegan en un tiempo conocido, y el silencio se detecta.' },
      { term: 'Firma digital', definition: 'Prueba de quién dijo qué. Un reenvío ya no puede mentir.' },
    ],
    exam: {
      question: 'El comandante y un teniente se contradicen ante los demás. ¿Qué necesitan siete generales?',
      answers: [
        'Nada: cinco superan a dos',
        'Un plazo más largo',
        'Reenviar también los reenvíos',
        'Atacar si hay empate',
      ],
      reason:
        'Los reenvíos permiten comparar lo que dijo el comandante. Reenviarlos hace lo mismo con un teniente. Por eso f traidores exigen f pasos de reenvío. Los libros cuentan también la orden: f + 1 «rondas» de mensajes.',
    },
  },
}
