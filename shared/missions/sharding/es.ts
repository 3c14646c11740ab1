// The Spanish text of the mission.

import { formatSecondsWithUnit } from '../../i18n/format.ts'
import type { ReplyCounts } from '../../sim/model/view/counterfactual.ts'
import { linearizableInSpanish } from '../kit/invariants-es.ts'
import type { ShardingText } from './en.ts'
import { GRACE_MS } from './invariants.ts'
import type { Message } from './state.ts'

const formatTimes = (count: number): string => (count === 1 ? 'una vez' : `${count} veces`)
const formatReplyCounts = ({ right, wrong }: ReplyCounts): string =>
  `${right} bien atendidos, ${wrong === 0 ? 'ninguno' : wrong} mal`
const formatShardCount = (count: number): string => (count === 1 ? '1 rango' : `${count} rangos`)
const formatWaiting = (count: number): string =>
  count === 0 ? 'no esperaba nadie' : count === 1 ? 'esperaba 1' : `esperaban ${count}`
const formatYourOwnership = (highestEpoch: number): string =>
  highestEpoch === 0 ? 'Nunca lo tuviste' : `Ya tuviste la época ${highestEpoch}`
const formatBotOwnership = (highestEpoch: number): string =>
  highestEpoch === 0 ? 'Nunca lo tuve' : `Ya tuve la época ${highestEpoch}`

const lesson: ShardingText['lesson'] = {
  brief:
    'Las claves 00 a 99 se reparten en diez rangos. Cada rango tiene un dueño, cuya ventanilla atiende a un cliente cada vez. Algunos nodos tienen demasiado, y un rango se calienta. ¿Tu cola es larga? Da un rango. ¿Tu ventanilla está libre? Ofrece ayuda. Pero nadie atiende un rango mientras viaja.',
  ruleCard: {
    title: 'Reglas de los rangos',
    rules: [
      { strong: '¿Cola larga? Da un rango frío', rest: 'a quien tenga sitio. Uno caliente solo mueve la cola.' },
      { strong: '¿Sin cola? Ofrece ayuda', rest: 'a quien parezca más ocupado.' },
      { strong: 'Asume solo una época nueva.', rest: 'A una copia vieja, di solo «lo tengo».' },
      { strong: 'Un dueño por rango.', rest: 'No atiendas un rango que ya diste.' },
      { strong: 'Una ventanilla atiende', rest: time => `a un cliente en ${time('serviceTimeMs')}.` },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Copiar repite las mismas claves; partir las divide. Aquí están partidas, y mal: B es quien más tiene, y el último nodo no tiene nada.',
      question: 'Un rango está caliente, y su dueño tiene otros. ¿Cuál debería dar?',
      answers: ['El caliente', 'Uno frío', 'Ninguno: mover cuesta demasiado'],
    },
    {
      atMs: 10_000,
      cue: 'Pierde una carta de cada cinco. Un rango que se reenvía llega dos veces, y nadie lo atiende mientras viaja.',
      faultType: 'loss',
      question: 'Un rango que ya asumiste llega por segunda vez. ¿Qué haces?',
      answers: ['Asumirlo otra vez', 'Decir solo «lo tengo»', 'Nada'],
    },
    {
      atMs: 140_000,
      cue: 'Haz caer un nodo. Partir da sitio, no seguridad: no hay copia a la que preguntar.',
      faultType: 'crash',
      question: '¿Qué pasa con los rangos de un nodo caído?',
      answers: ['Se pierden', 'Faltan hasta que vuelve', 'Los atienden los demás'],
    },
    {
      atMs: 200_000,
      cue: 'Pierde cartas otra vez. El calor ha cambiado de sitio: el reparto que era bueno hace un minuto ya no lo es.',
      faultType: 'loss',
    },
  ],
  questions: [
    {
      question:
        'Copiar repite las mismas claves; partir las divide. ¿Qué le habría ahorrado a su dueño una copia del rango caliente?',
      facts: 'busiest',
      answers: ['Lecturas', 'Escrituras', 'Ambas', 'Nada'],
    },
    {
      question: '¿Quién pagó cada traslado, y con qué?',
      facts: 'p95',
      answers: ['Sus clientes, que esperaron', 'Todos los clientes por igual', 'Nadie: el dueño anterior sigue'],
    },
    {
      question:
        'Kafka divide un tema en particiones, cada una con un líder cuya época crece con cada cambio. ¿Para qué sirve la época?',
      facts: 'no-old-owner',
      answers: ['Para distinguir al dueño viejo del nuevo', 'Para contar peticiones', 'Para hallar el rango caliente'],
    },
    {
      question:
        'Dynamo reparte las claves por un anillo según su hash, y copia cada una en los nodos siguientes. ¿Contra qué no ayuda el hash?',
      facts: 'hops',
      answers: ['Muchas claves populares seguidas', 'Una sola clave muy popular', 'Un primer reparto desigual'],
    },
  ],
  glossary: {
    rango: 'Claves seguidas que tienen un solo dueño. También se llama fragmento o partición.',
    fragmentación: 'Partir: cada nodo tiene otras claves. Da sitio, no seguridad.',
    replicación:
      'Copiar: varios nodos tienen las mismas claves. Sobrevive a una caída, pero cada escritura se hace varias veces.',
    época: 'Un número que crece cada vez que un rango se traslada. La más alta tiene razón.',
    caliente: 'Mucho más pedido que el resto. Un solo rango caliente puede llenar un nodo.',
    mapa: 'De quién es cada rango, según lo que ha oído un nodo.',
    reequilibrio: 'Trasladar rangos para que todos los nodos tengan un trabajo parecido.',
  },
}

const view: ShardingText['view'] = {
  role: shards => `tiene ${formatShardCount(shards)}`,
  shardList: shards =>
    shards.length === 0 ? 'sin rangos' : `${shards.length === 1 ? 'rango' : 'rangos'} ${shards.join(' ')}`,
  statePanel: { shards: 'Tus rangos', queue: 'En cola' },
  chooseRecipient: shard => `¿A quién das el rango ${shard}?`,
  queueUnchanged: queueLength => `Cola: sigue en ${queueLength}.`,
  queueShrinks: queueLength => `Cola: baja a ${queueLength}.`,
  confirmOnlyShard: shard => `Solo tienes el rango ${shard}. ¿Lo das o vuelves atrás?`,
  hotSpot: 'Dar tu único rango, caliente, solo mueve la cola.',
  keepOnlyShard:
    'Quédate tu único rango: su cola es igual en cualquier ventanilla, y nadie lo atiende mientras viaja. Solo ayudaría copiarlo o partirlo más, y aquí no se puede.',
  goBack: 'Vuelve atrás.',
  offerSent: peer => `Ofreciste ayuda a ${peer}. Quizá envíe un rango.`,
  offerUnanswered: peer => `Ofreciste ayuda a ${peer}. Aún no llega nada.`,
  chooseOfferRecipient: '¿A quién ayudas? ¿Quién parece más ocupado?',
  moveInProgress: (shard, to) => `El rango ${shard} va hacia ${to}. Solo un traslado a la vez.`,
  hotShard: (shard, load, totalLoad) => `El rango ${shard} está caliente: ${load} de ${totalLoad} clientes.`,
  overloaded: 'Tu ventanilla no da abasto.',
  recentlyOverloaded: 'Tu cola era larga hace un momento.',
  offerReceived: peer => `${peer} ofrece ayuda.`,
  noShards: 'No tienes rangos: tu ventanilla está libre.',
  idle: 'Tu ventanilla tiene sitio.',
  keepingUp: 'Tu ventanilla da abasto.',
  moveCard: (peer, shard, epoch) => `${peer} envía el rango ${shard}, época ${epoch}`,
  highestEpoch: epoch => (epoch === 0 ? 'Nunca lo tuviste.' : `Lo asumiste en la época ${epoch}.`),
  finishDraftFirst: 'Antes elige abajo un nodo, o vuelve atrás.',
  ackCard: (peer, shard) => `${peer} tiene el rango ${shard}`,
  mapCard: peer => `${peer} envía su mapa`,
  offerCard: peer => `${peer} tiene sitio para un rango`,
  operation: operation =>
    operation.kind === 'write' ? `escribir ${operation.key} = ${operation.value}` : `leer ${operation.key}`,
  queuePosition: (shard, position) => `Rango ${shard}. Puesto ${position} en tu cola.`,
  ownedElsewhere: (shard, owner) => `Tu mapa pone el rango ${shard} en ${owner}.`,
  outgoing: (shard, to) => `El rango ${shard} salió. Puede que ${to} lo tenga, o aún no.`,
  incoming: shard => `El rango ${shard} viene hacia ti.`,
  reply: reply => (reply.kind === 'stored' ? `${reply.key} guardada` : `${reply.key} vale ${reply.value}`),
}

const drawing: ShardingText['drawing'] = {
  title: 'Claves 00 a 99, diez rangos',
  legend: ms => `pilas: clientes en ${formatSecondsWithUnit(ms)}`,
  owned: 'tuyo',
  picked: 'a ?',
  outgoing: 'salió',
  incoming: 'viene',
  awaitingAck: (to, count) => `enviado a ${to} ${formatTimes(count)}, sin aviso`,
  queue: (queueLength, ms) => `Tu ventanilla: ${queueLength} en cola, ${formatSecondsWithUnit(ms)}`,
  emptyQueue: 'Nadie espera en tu ventanilla',
  unservable: count => `${count} ${count === 1 ? 'espera' : 'esperan'} por un rango que no atiendes`,
  helpsLater: shard => `Nadie espera por el rango ${shard}: darlo solo ayuda después`,
  delaysClients: shard => `Los clientes del rango ${shard} esperan hasta que llegue`,
  movesHotShard: shard => `El rango ${shard} está caliente: puede llenar otra ventanilla`,
  hotSpotRemedy: 'Solo ayudaría copiarlo o partirlo más',
  summary: loads =>
    loads.length === 0
      ? 'No tienes ninguno de los diez rangos.'
      : `Tienes ${loads.map(({ shard, load }) => `el rango ${shard}, pedido ${formatTimes(load)}`).join('; ')}.`,
}

const buttons: ShardingText['buttons'] = {
  shardField: 'Rango',
  pickShard: 'Dar un rango',
  shardOption: shard => `Dar ${shard}`,
  onlyShard: 'tu único rango',
  queued: count => `${count} en cola`,
  sendShard: 'Entregarlo',
  to: peer => `a ${peer}`,
  peerLoad: (shards, hasOffered) => (hasOffered ? 'se ofrece' : formatShardCount(shards)),
  redirected: count => `le enviaste ${count}`,
  silent: 'callado',
  offerHelp: 'Ofrecer ayuda',
  requestsShard: 'pedir un rango',
  sendOffer: 'Enviar la oferta',
  cancel: 'Atrás',
  keepServing: shard => `Atender el ${shard}`,
  fromOldCopy: 'con copia vieja',
  warnTwoOwners: to => `${to} nunca verá estas escrituras. Pulsa otra vez para atenderlo de todos modos.`,
  takeOver: 'Asumir',
  andServe: 'y atenderlo',
  warnStaleCopy:
    'Ya tuviste esta época: se perderían escrituras más nuevas. Pulsa otra vez para asumirlo de todos modos.',
  acknowledgeOnly: 'Solo «lo tengo»',
  installsNothing: 'sin tomar nada',
  warnLastCopy: 'No lo tienes, y quien lo envía tirará su copia. Pulsa otra vez para decirlo de todos modos.',
  deleteCopy: 'Tirar tu copia',
  endsMove: 'el traslado terminó',
  serve: 'Atender',
  serviceTime: ms => `tarda ${formatSecondsWithUnit(ms)}`,
  redirect: 'Reenviar',
  mergeMap: 'Actualizar tu mapa',
  higherEpochWins: 'gana la época más alta',
  resend: 'Enviarlo otra vez',
  sendMap: 'Enviar tu mapa',
  toAll: 'a todos',
  overloadThreshold: 'Dar con una cola de',
}

const refusals: ShardingText['refusals'] = {
  'desk-busy': () => 'Tu ventanilla sigue ocupada.',
  'not-here': () => 'No tienes este rango.',
  'no-other-owner': () => 'No se sabe de otro nodo que atienda este rango.',
  'one-at-a-time': () => 'Un rango sigue de camino.',
  'nothing-in-hand': () => 'Di primero qué quieres dar u ofrecer.',
  'nothing-leaves': () => 'Ese rango no va de camino.',
}

const invariants: ShardingText['invariants'] = {
  linearizable: linearizableInSpanish,
  'one-owner': {
    statement: 'Un rango tiene un solo dueño en cada época.',
    prevention: 'Da solo lo que es tuyo, y asume solo una época que nunca tuviste.',
    sentence: values =>
      `${values['first']} y ${values['second']} fueron dueños del rango ${values['range']} en la misma época, la ${values['epoch']}.`,
  },
  'no-old-owner': {
    statement: 'Cuando el nuevo dueño de un rango ha respondido, ya no responde ninguno anterior.',
    prevention: 'Deja de atender un rango antes de enviarlo, y no asumas nunca una copia vieja.',
    sentence: values =>
      `${values['node']} respondió por el rango ${values['range']} en la época ${values['epoch']}, después de que ${values['newer']} respondiera por él en la época ${values['newerEpoch']}.`,
  },
  'no-lost-range': {
    statement: 'Ningún rango se pierde en un traslado: algún disco lo tiene.',
    prevention: 'Guarda tu copia hasta que el nuevo dueño tenga el rango, y di que lo tienes solo si es verdad.',
    sentence: values =>
      `${values['node']} tiró su copia del rango ${values['range']}. ${formatSecondsWithUnit(GRACE_MS)} después ningún otro nodo lo había asumido.`,
  },
}

function describeMessage(message: Message): string {
  switch (message.kind) {
    case 'move':
      return `el rango ${message.shard.range}, época ${message.shard.epoch}`
    case 'have':
      return `el aviso de que llegó el rango ${message.range}, época ${message.epoch}`
    case 'map':
      return 'un mapa'
    case 'help':
      return 'una oferta de ayuda'
  }
}

const facts: ShardingText['facts'] = {
  acted(node, action) {
    switch (action.kind) {
      case 'serve':
        return `${node} atiende a un cliente.`
      case 'redirect':
        return `${node} busca al dueño en su mapa.`
      case 'pick':
        return `${node} elige el rango ${action.range} para darlo.`
      case 'give':
        return `${node} deja de atender el rango y se lo da a ${action.to}.`
      case 'volunteer':
        return `${node} quiere ayudar a alguien.`
      case 'offer':
        return `${node} ofrece ayuda a ${action.to}.`
      case 'put-back':
        return `${node} cambia de idea.`
      case 'serve-on':
        return `${node} sigue atendiendo el rango que ya salió.`
      case 'take':
        return `${node} asume el rango.`
      case 'confirm':
        return `${node} dice que tiene el rango, y no toma nada.`
      case 'forget':
        return `${node} tira su copia vieja.`
      case 'forget-early':
        return `${node} tira su copia sin esperar respuesta.`
      case 'learn':
        return `${node} actualiza su mapa.`
      case 'repeat':
        return `${node} envía el rango otra vez.`
      case 'tell':
        return `${node} envía su mapa a todos.`
      case 'set-line':
        return `${node} da un rango cuando esperan ${action.crowdedFrom}, desde ahora.`
    }
  },
  sent: (from, to, message) => `${from} envía a ${to} ${describeMessage(message)}.`,
  delivered: (to, from, message) => `${to} recibe de ${from} ${describeMessage(message)}.`,
  timerFired: (node, timer) =>
    ({
      desk: `La ventanilla de ${node} está libre.`,
      picked: `${node} debe decir quién recibe el rango.`,
      volunteered: `${node} debe decir a quién ayuda.`,
      surplus: `${node} tiene más de lo que le toca.`,
      calm: `${node} tiene sitio en su ventanilla.`,
      repeat: `${node} no sabe nada del rango que envió.`,
      tell: `Toca enviar el mapa de ${node}.`,
    })[timer] ?? null,
}

const debrief: ShardingText['debrief'] = {
  bets: {
    noYes: ['No', 'Sí'],
    arrived: (peer, shard) => `¿Ha asumido ya ${peer} el rango ${shard}?`,
    queueLength: peer => `¿Cuántos clientes esperan en la ventanilla de ${peer}?`,
    queueLengthAnswers: ['Ninguno', '1 o 2', 'Más'],
    map: '¿Acierta tu mapa con los diez rangos?',
  },
  decision: {
    moved: (shard, to, queueLength) =>
      `Diste el rango ${shard} a ${to} cuando en tu ventanilla ${formatWaiting(queueLength)}.`,
    offered: to => `Ofreciste ayuda a ${to}.`,
    take: (shard, epoch, highestEpoch) =>
      `Asumiste el rango ${shard} en la época ${epoch}. ${formatYourOwnership(highestEpoch)}.`,
    confirm: (shard, epoch, highestEpoch) =>
      `Solo dijiste «lo tengo» al rango ${shard} en la época ${epoch}. ${formatYourOwnership(highestEpoch)}.`,
    keptServing: shard => `Seguiste atendiendo el rango ${shard} cuando ya había salido.`,
  },
  believed: {
    serving: shard => `Atendías el rango ${shard}.`,
    owner: (shard, owner) => `Tu mapa ponía el rango ${shard} en ${owner}.`,
    sent: (shard, to) => `Enviaste el rango ${shard} a ${to}.`,
    idle: 'Nadie esperaba en tu ventanilla.',
    queue: count => `En tu ventanilla ${formatWaiting(count)}.`,
    hotSpot: count => `${count} esperaban tu único rango.`,
  },
  actual: {
    down: node => `${node} no estaba en marcha.`,
    load: (node, queueLength, shards, shardsOnMap) =>
      `${node} tenía ${formatShardCount(shards)}${shardsOnMap === shards ? '' : ` (tu mapa decía ${shardsOnMap})`}, y allí ${formatWaiting(queueLength)}.`,
    movedOnlyShard: to => `Era tu único rango: el trabajo solo pasó a ${to}.`,
    movedHotSpot: to => `Era tu único rango: la cola solo pasó a ${to}.`,
    movedHotShard: to => `Estaba caliente y se llevó su cola a ${to}. Da uno frío.`,
    helpedLater: to => `Nadie esperaba por ese rango: tu cola siguió igual. ${to} tenía sitio para los siguientes.`,
    hotSpotRemedy: 'Había que copiarlo o partirlo.',
    queue: (node, count) => `En ${node} ${formatWaiting(count)}.`,
    idle: node => `La ventanilla de ${node} estaba libre.`,
    newestCopy: 'Era la copia más nueva.',
    staleCopy: 'Era una copia vieja, sin las escrituras posteriores.',
    alsoServedBy: node => `${node} también lo atendía.`,
    notArrived: node => `${node} aún no lo tenía.`,
    onNoDisk: 'No estaba en ningún disco.',
    heldBy: node => `Lo tenía ${node}.`,
    mapCorrect: 'Ningún rango tenía otro dueño.',
    mapStale: (shard, ownerOnMap, owner) => `El rango ${shard} estaba en ${owner}, no en ${ownerOnMap}.`,
    peer: (shards, queueLength) => `Tenía ${formatShardCount(shards)}; ${formatWaiting(queueLength)}.`,
  },
  botLog: {
    move: (shard, to) => `Doy el rango ${shard} a ${to}.`,
    keepServing: shard => `El rango ${shard} va de camino. Mientras tanto lo atiendo.`,
    deleteCopy: (shard, hasArrived) =>
      `El rango ${shard} ${hasArrived ? 'ha llegado' : 'está enviado'}. Tiro mi copia.`,
    take: (shard, epoch, highestEpoch) =>
      `Llega el rango ${shard} en la época ${epoch}. ${formatBotOwnership(highestEpoch)}. Lo asumo.`,
    confirm: (shard, epoch, highestEpoch) =>
      `Llega el rango ${shard} en la época ${epoch}. ${formatBotOwnership(highestEpoch)}. Solo digo «lo tengo».`,
    keepAll: shards => `Mi cola es larga. Me quedo con mis ${shards} rangos.`,
  },
}

export const spanish: ShardingText = {
  title: '¿Partir o copiar?',
  lesson,
  view,
  drawing,
  buttons,
  refusals,
  counterfactual: {
    question: '¿Qué habría cambiado una copia?',
    answer: (round, fork) =>
      `Tal como se jugó: ${formatReplyCounts(round)}. Repetida por bots que copian el rango caliente en vez de mover rangos: ${formatReplyCounts(fork)}. ${
        fork.wrong > 0
          ? 'Una copia reparte las lecturas, pero va con retraso, y cada escritura se hace dos veces.'
          : 'Una copia reparte las lecturas, pero cada escritura se hace dos veces.'
      }`,
  },
  misconceptions: {
    'copy-then-stop': 'Atiendo el rango hasta que lo tenga el nuevo dueño. Así nadie espera.',
    'take-again': '¿El mismo rango dos veces? Asumirlo otra vez no hace daño.',
    'old-copy-will-do': 'No tengo este rango, así que cualquier copia es mejor que ninguna.',
    'send-once': 'Ya lo envié, así que no necesito mi copia.',
    'keeps-all': 'Mover cuesta tiempo. Me quedo con lo que tengo.',
  },
  rules: {
    learn: 'De dos mapas gana la época más alta, rango por rango.',
    take: 'Asume un rango si su época es más alta que todas las que tuviste.',
    confirm: 'A una época que ya tuviste, di solo «lo tengo».',
    forget: 'Tira tu copia cuando el nuevo dueño tenga el rango.',
    serve: time => `Atiende al primero de la cola, uno cada ${time('serviceTimeMs')}.`,
    redirect: 'Reenvía a los clientes al dueño de su rango.',
    pick: 'Si tu cola es larga, o te ofrece ayuda alguien con mucho menos, da un rango frío. Si nadie espera por ese rango, solo ayuda después.',
    give: 'Dáselo a quien ofreció ayuda o, si no, a quien menos trabajo tenga.',
    volunteer: time => `Si nadie tuvo que esperar en tu ventanilla durante ${time('idleAfterMs')}, ofrece ayuda.`,
    offer: 'Ayuda a quien más rangos tiene y a quien más clientes reenvías.',
    repeat: time => `Reenvía un rango cada ${time('moveRetryMs')}, hasta que lo tenga su nuevo dueño.`,
    tell: time => `Envía tu mapa a todos cada ${time('gossipIntervalMs')}.`,
  },
  invariants,
  facts,
  debrief,
  metrics: {
    p95: 'Espera del 5% más lento (p95)',
    busiest: 'Ventanilla más ocupada',
    hops: 'Saltos por cliente',
    recovery: 'Hasta que responden todos los rangos',
  },
}
