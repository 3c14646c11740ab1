// The Spanish text of the mission.

import { formatSecondsWithUnit } from '../../i18n/format.ts'
import type { ReplyCounts } from '../../sim/model/view/counterfactual.ts'
import { linearizableInSpanish } from '../kit/invariants-es.ts'
import type { ShardingText } from './en.ts'
import { LOST_SHARD_GRACE_MS } from './invariants.ts'
import { spanish as play } from './play/es.ts'
import type { Message } from './state.ts'

const formatReplyCounts = ({ right, wrong }: ReplyCounts): string =>
  `${right} bien atendidos, ${wrong === 0 ? 'ninguno' : wrong} mal`
const formatWaiting = (count: number): string =>
  count === 0 ? 'no esperaba nadie' : count === 1 ? 'esperaba 1' : `esperaban ${count}`
const formatBotOwnership = (highestEpoch: number): string =>
  highestEpoch === 0 ? 'Nunca lo tuve' : `Ya tuve la época ${highestEpoch}`

const lesson: ShardingText['lesson'] = {
  brief:
    'Los datos se dividen en diez fragmentos, cada uno con un dueño. Un fragmento muy pedido está caliente: sus clientes hacen cola. Acorta tu cola moviendo fragmentos a otros nodos, sin perder ninguno por el camino.',
  ruleCard: {
    title: 'Reglas de la fragmentación',
    rules: [
      {
        strong: '¿Cola larga? En este juego, mueve un fragmento frío',
        rest: 'a un nodo que lo pida o tenga menos. Quédate el último.',
      },
      { strong: '¿Sin cola? Pide un fragmento', rest: 'al nodo que parezca más ocupado.' },
      {
        strong: 'Asume un fragmento',
        rest: 'si su época (número de traslado) supera las que tuviste. Si no, solo confírmalo.',
      },
      {
        strong: 'No atiendas un fragmento que ya enviaste.',
        rest: 'Al nuevo dueño le faltarían las escrituras nuevas.',
      },
      { strong: 'Lecturas y escrituras deben ser linealizables', rest: 'en toda migración.' },
      { strong: 'Un nodo atiende una petición', rest: time => `cada ${time('serviceTimeMs')}.` },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'La replicación pone las mismas claves en varios nodos; la fragmentación pone claves distintas en cada uno. Aquí el reparto es desigual: B es quien más fragmentos tiene, y el último nodo no tiene ninguno.',
      question:
        'En este juego, los fragmentos no se pueden dividir. Un nodo sobrecargado tiene uno caliente y varios fríos. ¿Cuál debería mover a otro nodo?',
      answers: ['El fragmento caliente', 'Un fragmento frío', 'Ninguno: moverlo cuesta demasiado'],
    },
    {
      atMs: 10_000,
      cue: 'Descarta un mensaje de cada cinco. Un fragmento retransmitido puede llegar dos veces, y ningún nodo lo atiende mientras se mueve. Un sistema real atendería desde el dueño anterior, reenviaría las escrituras posteriores y solo pararía para el relevo.',
      faultType: 'loss',
      question: 'Un fragmento que ya asumiste llega por segunda vez. ¿Qué haces?',
      answers: ['Asumirlo otra vez', 'Solo confirmarlo', 'Ignorarlo'],
    },
    {
      atMs: 140_000,
      cue: 'Haz caer un nodo. La fragmentación añade capacidad, pero no redundancia: no hay ninguna réplica que lo sustituya.',
      faultType: 'crash',
      question: '¿Qué pasa con los fragmentos de un nodo caído?',
      answers: ['Se pierden', 'No están disponibles hasta que se reinicia', 'Los atienden los demás nodos'],
    },
    {
      atMs: 200_000,
      cue: 'Descarta mensajes otra vez. El punto caliente se ha desplazado, así que el reparto que estaba equilibrado hace un minuto puede no estarlo ya. Los balanceadores reales dividen o mueven los rangos calientes.',
      faultType: 'loss',
    },
  ],
  questions: [
    {
      question:
        'La replicación pone las mismas claves en varios nodos. ¿Qué peticiones le habría ahorrado a su dueño una réplica del fragmento caliente?',
      facts: 'busiest',
      answers: ['Solo las lecturas', 'Solo las escrituras', 'Ambas', 'Ninguna'],
    },
    {
      question: 'En este juego, ¿quién paga el coste de mover un fragmento?',
      facts: 'p95',
      answers: [
        'Los clientes de ese fragmento, que esperan',
        'Todos los clientes por igual',
        'Nadie: el dueño anterior sigue atendiendo',
      ],
    },
    {
      question:
        'Kafka divide un tema en particiones. Cada una tiene un líder y una época que aumenta con cada cambio de líder. ¿Para qué sirve la época?',
      facts: 'no-old-owner',
      answers: [
        'Para distinguir al dueño anterior del nuevo',
        'Para contar peticiones',
        'Para encontrar el fragmento caliente',
      ],
    },
    {
      question:
        'Dynamo usa hash consistente: coloca las claves en un anillo según su hash, y replica cada una en los nodos siguientes. ¿Qué problema no resuelve así?',
      facts: 'hops',
      answers: ['Muchas claves populares contiguas', 'Una sola clave muy popular', 'Un reparto inicial desigual'],
    },
  ],
  glossary: {
    fragmento:
      'Un subconjunto de las claves que tiene un solo dueño (shard). Aquí, todas las claves con el mismo primer dígito.',
    rango: 'Una serie de claves contiguas, como de la 30 a la 39. Aquí, cada fragmento es un rango de claves.',
    fragmentación: 'Guardar claves distintas en nodos distintos (sharding). Añade capacidad, pero no redundancia.',
    dueño: 'El único nodo que puede atender un fragmento.',
    réplica: 'Una copia de un fragmento que otro nodo mantiene al día.',
    replicación:
      'Guardar las mismas claves en varios nodos. Los datos sobreviven a la pérdida de un nodo, pero cada réplica debe aplicar cada escritura.',
    época:
      'Un número que aumenta cada vez que un fragmento se mueve. La época más alta identifica al dueño más reciente.',
    caliente: 'Mucho más solicitado que el resto. Un solo fragmento caliente puede sobrecargar un nodo.',
    'punto caliente':
      'Un fragmento o nodo que recibe muchas más peticiones de las que le tocan (hot spot). Los balanceadores reales dividen o mueven los rangos calientes.',
    frío: 'Poco solicitado. Este juego mueve fragmentos fríos, porque no puede dividir uno caliente y cada traslado detiene su fragmento.',
    migración:
      'El traslado de un fragmento a un nuevo dueño. Los sistemas reales atienden desde el dueño anterior durante la copia, reenvían las escrituras posteriores y solo paran para el relevo.',
    enrutamiento:
      'Llevar una petición al dueño de su clave (routing). Aquí, un cliente pregunta a cualquier nodo, que lo redirige según su mapa.',
    mapa: 'El registro que lleva un nodo del dueño y la época de cada fragmento. Puede estar desactualizado.',
    cola: 'Las peticiones que esperan a que un nodo las atienda, por orden de llegada.',
    redirigir: 'Enviar a un cliente al nodo que, según tu mapa, es dueño de su fragmento.',
    confirmar:
      'Avisar con un mensaje MOVE_ACK de que un fragmento está en tu disco. El remitente borra entonces su copia.',
    reequilibrio: 'Mover fragmentos para que todos los nodos tengan una carga parecida.',
    p95: 'El percentil 95 de la latencia: el 95% de las peticiones tarda como mucho ese tiempo.',
  },
}

const view: ShardingText['view'] = {
  shardList: shards =>
    shards.length === 0 ? 'sin fragmentos' : `${shards.length === 1 ? 'fragmento' : 'fragmentos'} ${shards.join(' ')}`,
  statePanel: { shards: 'Tus fragmentos', queue: 'En cola' },
  moveCard: (peer, shard, epoch) => `${peer} envía el fragmento ${shard}, época ${epoch}`,
  ackCard: (peer, shard) => `${peer} tiene el fragmento ${shard}`,
  mapCard: peer => `${peer} envía su mapa`,
  offerCard: peer => `${peer} tiene sitio para un fragmento`,
  operation: operation =>
    operation.kind === 'write' ? `escribir ${operation.key} = ${operation.value}` : `leer ${operation.key}`,
  reply: reply => (reply.kind === 'stored' ? `${reply.key} guardada` : `${reply.key} vale ${reply.value}`),
}

const buttons: ShardingText['buttons'] = {
  shardField: 'Fragmento',
  moveShard: 'Mover un fragmento',
  offerHelp: 'Pedir fragmento',
  keepServing: shard => `Atender el ${shard}`,
  warnTwoOwners: to =>
    `A la copia de ${to} le faltarían las escrituras nuevas. Pulsa otra vez para atenderlo de todos modos.`,
  takeOver: 'Asumir',
  warnStaleCopy:
    'Ya tuviste esta época: se perderían escrituras más nuevas. Pulsa otra vez para asumirlo de todos modos.',
  acknowledgeOnly: 'Solo confirmar',
  warnLastCopy: 'No lo tienes, y quien lo envía borrará su copia. Pulsa otra vez para confirmar de todos modos.',
  deleteCopy: 'Borrar tu copia',
  warnOnlyCopy: 'La tuya puede ser la única copia. Pulsa otra vez para borrarla de todos modos.',
  serve: 'Atender',
  redirect: 'Redirigir',
  mergeMap: 'Actualizar tu mapa',
  resend: 'Enviarlo otra vez',
  sendMap: 'Enviar tu mapa',
  overloadThreshold: 'Mover con una cola de',
}

const refusals: ShardingText['refusals'] = {
  busy: () => 'Aún estás atendiendo una petición.',
  'shard-not-owned': () => 'No tienes este fragmento.',
  'no-other-owner': () => 'No se sabe de otro nodo que atienda este fragmento.',
  'move-in-progress': () => 'Un fragmento sigue de camino.',
  'no-such-move': () => 'Ese fragmento no va de camino.',
}

const invariants: ShardingText['invariants'] = {
  linearizable: {
    ...linearizableInSpanish,
    prevention:
      'No aceptes escrituras que el siguiente dueño no vaya a recibir, ni sustituyas un fragmento por una copia más vieja.',
  },
  'one-owner': {
    name: 'Un dueño por época',
    statement: 'Un fragmento tiene un solo dueño en cada época.',
    prevention:
      'Mueve solo un fragmento que sea tuyo, y asume uno solo en una época más alta que aquellas en que fue tuyo.',
    sentence: values =>
      `${values['first']} y ${values['second']} fueron dueños del fragmento ${values['shardId']} en la misma época, la ${values['epoch']}.`,
  },
  'no-old-owner': {
    name: 'Sin dueño obsoleto',
    statement: 'Cuando el nuevo dueño de un fragmento ha respondido, ya no responde ninguno anterior.',
    prevention: 'Deja de atender un fragmento antes de enviarlo, y no asumas nunca una copia vieja.',
    sentence: values =>
      `Un cliente recibió una respuesta de la copia vieja del fragmento ${values['shardId']} en ${values['node']} (época ${values['epoch']}), después de que ${values['newerOwner']} respondiera en la época ${values['newerEpoch']}.`,
  },
  'no-lost-range': {
    name: 'Sin fragmentos perdidos',
    statement: 'Ningún fragmento se pierde en un traslado: siempre está en algún disco.',
    prevention:
      'Guarda tu copia hasta que el nuevo dueño confirme el fragmento, y persiste un fragmento antes de confirmarlo.',
    sentence: values =>
      `Los clientes perdieron el acceso al fragmento ${values['shardId']}: ${formatSecondsWithUnit(LOST_SHARD_GRACE_MS)} después de que ${values['node']} borrara su copia, ningún otro nodo lo había asumido.`,
  },
}

function describeMessage(message: Message): string {
  switch (message.kind) {
    case 'move':
      return `el fragmento ${message.shard.shardId} (época ${message.shard.epoch})`
    case 'move-ack':
      return `la confirmación del fragmento ${message.shardId} (época ${message.epoch})`
    case 'shard-map':
      return 'un mapa de fragmentos'
    case 'offer':
      return 'una oferta de ayuda'
  }
}

const facts: ShardingText['facts'] = {
  acted(node, action) {
    switch (action.kind) {
      case 'serve':
        return `${node} atiende a un cliente.`
      case 'redirect':
        return `${node} redirige a un cliente al dueño que indica su mapa.`
      case 'move-shard':
        return `${node} deja de atender el fragmento ${action.shardId} y lo mueve a ${action.to}.`
      case 'send-offer':
        return `${node} ofrece ayuda a ${action.to}.`
      case 'keep-serving':
        return `${node} sigue atendiendo el fragmento ${action.shardId} sin reenviar sus escrituras a ${action.to}.`
      case 'install-shard':
        return `${node} asume el fragmento ${action.shardId} en la época ${action.epoch}.`
      case 'ack-move':
        return `${node} confirma el fragmento ${action.shardId} en la época ${action.epoch} sin instalarlo.`
      case 'delete-copy':
        return `${node} borra su copia vieja.`
      case 'delete-copy-early':
        return `${node} borra su copia del fragmento ${action.shardId} sin esperar la confirmación.`
      case 'merge-map':
        return `${node} actualiza su mapa.`
      case 'resend-move':
        return `${node} retransmite el fragmento.`
      case 'gossip-map':
        return `${node} envía su mapa a todos.`
      case 'set-overload-threshold':
        return `${node} moverá desde ahora un fragmento cuando su cola llegue a ${action.overloadThreshold}.`
    }
  },
  sent: (from, to, message) => `${from} envía a ${to} ${describeMessage(message)}.`,
  delivered: (to, from, message) => `${to} recibe de ${from} ${describeMessage(message)}.`,
  timerFired: (node, timer) =>
    ({
      service: `${node} puede atender la siguiente petición.`,
      rebalance: `${node} puede tener más carga de la que le corresponde.`,
      idle: `${node} tiene capacidad libre.`,
      'resend-move': `${node} no tiene confirmación del fragmento que envió.`,
      gossip: `A ${node} le toca enviar su mapa.`,
    })[timer] ?? null,
}

const evidence: ShardingText['evidence'] = {
  stored: (node, shardList) => `${node} persiste lo que posee: ${shardList}.`,
  owns: (node, shard, epoch) =>
    `El disco de ${node} dice que ${node} es dueño del fragmento ${shard} en la época ${epoch}.`,
  lacks: (node, shard) => `El disco de ${node} ya no tiene ninguna copia del fragmento ${shard}.`,
  replied: (node, client, shard, epoch, reply) =>
    `${node} responde al cliente ${client} desde su copia del fragmento ${shard} en la época ${epoch}: ${reply}.`,
}

const wrongMoves: ShardingText['wrongMoves'] = {
  'keep-serving': (node, shard, to) =>
    `${node} siguió atendiendo el fragmento ${shard} después de enviarlo a ${to}, sin reenviar las escrituras posteriores.`,
  'delete-copy-early': (node, shard, to) =>
    `${node} borró su copia del fragmento ${shard} antes de que ${to} lo confirmara.`,
  'install-shard': (node, shard, epoch, ownedEpoch) =>
    `${node} instaló una copia vieja del fragmento ${shard}, de la época ${epoch}, aunque ya había sido su dueño en ${ownedEpoch === epoch ? 'esa época' : `la época ${ownedEpoch}`}.`,
  'ack-move': (node, shard, epoch) =>
    `${node} confirmó el fragmento ${shard} en la época ${epoch} sin guardarlo, y así indicó al remitente que borrara la única copia.`,
}

const debrief: ShardingText['debrief'] = {
  bets: {
    noYes: ['No', 'Sí'],
    arrived: (peer, shard) => `¿Ha asumido ya ${peer} el fragmento ${shard}?`,
    queueLength: peer => `¿Cuántos clientes esperan en la cola de ${peer}?`,
    queueLengthAnswers: ['Ninguno', '1 o 2', '3 o más'],
    map: '¿Acierta tu mapa con los diez fragmentos?',
  },
  actual: {
    queue: (node, count) => `En ${node} ${formatWaiting(count)}.`,
    notArrived: node => `${node} aún no lo tenía.`,
    heldBy: node => `Lo tenía ${node}.`,
    mapCorrect: 'Ningún fragmento tenía otro dueño.',
    mapStale: (shard, ownerOnMap, owner) => `El fragmento ${shard} estaba en ${owner}, no en ${ownerOnMap}.`,
  },
  botLog: {
    move: (shard, to) => `Muevo el fragmento ${shard} a ${to}.`,
    keepServing: shard => `El fragmento ${shard} va de camino. Lo atiendo y no reenvío escrituras.`,
    deleteCopy: (shard, hasArrived) =>
      `El fragmento ${shard} ${hasArrived ? 'ha llegado' : 'está enviado'}. Borro mi copia.`,
    'install-shard': (shard, epoch, highestEpoch) =>
      `Llega el fragmento ${shard} en la época ${epoch}. ${formatBotOwnership(highestEpoch)}. Lo asumo.`,
    'ack-move': (shard, epoch, highestEpoch) =>
      `Llega el fragmento ${shard} en la época ${epoch}. ${formatBotOwnership(highestEpoch)}. Solo lo confirmo.`,
    keepAll: shards => `Mi cola es larga. Me quedo con mis ${shards} fragmentos.`,
  },
}

export const spanish: ShardingText = {
  title: '¿Fragmentar o replicar?',
  lesson,
  view,
  play,
  buttons,
  refusals,
  counterfactual: {
    question: '¿Qué habría cambiado la replicación?',
    answer: (round, fork) =>
      `Tal como se jugó: ${formatReplyCounts(round)}. Repetida por bots que replican el fragmento caliente en vez de mover fragmentos: ${formatReplyCounts(fork)}. ${
        fork.wrong > 0
          ? 'Una réplica reparte las lecturas, pero va con retraso, y cada escritura se hace dos veces.'
          : 'Una réplica reparte las lecturas, pero cada escritura se hace dos veces.'
      }`,
  },
  misconceptions: {
    'no-forwarding':
      'Sigo atendiendo un fragmento mientras se mueve. Ya envié una copia, así que no necesito reenviar las escrituras posteriores.',
    'take-again': '¿El mismo fragmento dos veces? Asumirlo otra vez no hace daño.',
    'old-copy-will-do': 'No tengo este fragmento, así que cualquier copia es mejor que ninguna.',
    'send-once': 'Ya lo envié, así que no necesito mi copia.',
    'keeps-all': 'Mover cuesta tiempo. Me quedo con lo que tengo.',
  },
  rules: {
    'merge-map': 'Combina cada mapa que recibas con el tuyo: para cada fragmento gana la época más alta.',
    'install-shard': 'Asume un fragmento si su época es más alta que todas aquellas en que fue tuyo.',
    'ack-move': 'Si un fragmento ya fue tuyo en su época o en una posterior, confírmalo sin instalarlo.',
    'delete-copy': 'Borra tu copia cuando el nuevo dueño confirme el fragmento.',
    serve: time => `Atiende tu cola por orden, una petición cada ${time('serviceTimeMs')}.`,
    redirect: 'Redirige a los clientes al dueño de su fragmento.',
    'move-shard':
      'Si tu cola es larga, o te ofrece ayuda un nodo con muchos menos fragmentos, mueve uno frío, pero nunca el último. Envíalo a un nodo que se haya ofrecido o, si no, al que tenga menos carga.',
    'send-offer': time =>
      `Si ninguna petición ha hecho cola durante ${time('idleAfterMs')}, ofrece ayuda al nodo que parezca más ocupado.`,
    'resend-move': time => `Retransmite un fragmento cada ${time('moveRetryMs')} hasta que su nuevo dueño lo confirme.`,
    'gossip-map': time => `Envía tu mapa a todos cada ${time('gossipIntervalMs')}.`,
  },
  messageLabels: { move: 'fragmento', 'move-ack': 'confirmación', 'shard-map': 'mapa de fragmentos', offer: 'oferta' },
  invariants,
  facts,
  evidence,
  wrongMoves,
  debrief,
  metrics: {
    p95: 'Latencia (p95)',
    busiest: 'Cuota del nodo más ocupado',
    hops: 'Redirecciones por petición',
    recovery: 'Recuperación de los fragmentos',
  },
}
