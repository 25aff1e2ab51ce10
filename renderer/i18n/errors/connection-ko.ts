import type { Translation } from '#core/base/message.ts';
import type { connectionMessage } from '#core/client/connection-messages.ts';

export const connectionMessagesKo: Translation<typeof connectionMessage> = {
  'connection.unreadableFile': '{setting}: {path} 파일을 읽을 수 없습니다: {reason}',
  'connection.notSmallFile': '{mebibytes} MiB 이하의 일반 파일이 아닙니다',
  'connection.malformedProperties':
    '{path}의 {line}번째 줄에 잘못된 유니코드 이스케이프가 있습니다. 경로에는 슬래시(/)를 쓰거나 백슬래시를 두 번 쓰세요.',
  'connection.notProperties':
    '{path}에 Java 클라이언트 설정이 없습니다. security.protocol=SASL_SSL처럼 한 줄에 설정을 하나씩 적으세요.',
  'connection.invalidBootstrap':
    'bootstrap.servers가 없거나 올바르지 않습니다. localhost:9092처럼 host:port를 쉼표로 구분해 입력하세요.',
  'connection.invalidProtocol':
    'security.protocol은 PLAINTEXT, SSL, SASL_PLAINTEXT, SASL_SSL 중 하나여야 합니다.',
  'connection.missingProtocol':
    '{setting} 설정은 있지만 security.protocol이 없어 연결이 보호되지 않습니다. security.protocol을 지정하세요.',
  'connection.unsupportedSetting':
    '{setting} 설정은 지원하지 않습니다. Java 클라이언트 설정인 ssl.truststore.*, ssl.keystore.*, sasl.jaas.config에 인증 정보를 직접 지정하세요.',
  'connection.missingMechanism':
    'sasl.mechanism이 없으며 기본값인 GSSAPI(Kerberos)는 지원하지 않습니다. PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 중 하나를 지정하세요.',
  'connection.unsupportedMechanism':
    '{mechanism} SASL 메커니즘은 지원하지 않습니다. PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 또는 상호 TLS를 쓰는 리스너에 연결하세요.',
  'connection.invalidJaas':
    'sasl.jaas.config가 없거나 올바르지 않습니다. 형식: LOGIN_MODULE required username="…" password="…";',
  'connection.unsupportedStore':
    '{setting}: {type} 저장소는 지원하지 않습니다. PEM을 쓰거나 다음 명령으로 변환하세요: keytool -importkeystore -srckeystore STORE -destkeystore store.p12 -deststoretype PKCS12',
  'connection.unreadableStore':
    '{path} 파일을 PKCS12 저장소로 열 수 없습니다. 비밀번호가 틀렸거나 다른 형식의 파일입니다. {setting} 설정을 확인하세요.',
  'connection.noCertificate':
    '{setting}에 인증서가 없거나 손상되었습니다. PEM 또는 PKCS12 형식의 X.509 인증서를 지정하세요.',
  'connection.noKey': '{setting}에 개인 키가 없습니다. 키스토어에는 키와 인증서가 모두 있어야 합니다.',
  'connection.unreadableKey':
    '{setting}의 개인 키를 읽을 수 없습니다. 비밀번호가 없거나 틀렸거나, 키가 손상되었습니다. ssl.key.password를 확인하세요.',
  'connection.keyMismatch':
    '{setting}의 개인 키와 일치하는 인증서가 없습니다. 이 키로 발급받은 인증서를 지정하세요.',
  'connection.unreachable':
    '{address}에 연결할 수 없습니다: {reason}. 주소가 맞는지, 브로커가 실행 중인지 확인하세요.',
  'connection.advertisedUnreachable':
    '클러스터가 반환한 브로커 주소 {address}에 연결할 수 없습니다: {reason}. 브로커가 실행 중인지, 이 컴퓨터에서 advertised.listeners 주소에 접근할 수 있는지 확인하세요.',
  'connection.clusterUnreachable':
    '{bootstrap} 클러스터의 어떤 브로커에도 연결할 수 없습니다. 네트워크와 브로커 상태를 확인하세요. 복구되면 자동으로 다시 연결합니다.',
  'connection.refreshOverdue':
    '{bootstrap} 클러스터의 응답이 늦어지고 있습니다. 브로커가 멈췄거나 네트워크가 끊겼을 수 있습니다. 계속 다시 시도합니다.',
  'connection.refused': '연결 거부',
  'connection.unknownHost': '호스트 이름을 찾을 수 없음',
  'connection.timedOut': '시간 초과',
  'connection.closed': '연결이 끊어짐',
  'connection.notKafka': '{address}의 응답이 Kafka 프로토콜이 아닙니다. 포트를 확인하세요.',
  'connection.tlsRequired':
    '{address}에는 TLS가 필요합니다. security.protocol을 SSL 또는 SASL_SSL로 지정하세요.',
  'connection.tlsNotEnabled':
    '{address}에서 TLS 핸드셰이크가 완료되지 않았습니다. TLS 리스너가 아닐 수 있으니 포트와 security.protocol을 확인하세요.',
  'connection.closedBeforeResponse':
    '{address}에서 응답 없이 연결을 끊었습니다. TLS가 필요할 수 있으니 포트와 security.protocol을 확인하세요.',
  'connection.closedAfterTls':
    '{address}에서 TLS 핸드셰이크 직후 연결을 끊었습니다. 클라이언트 인증서가 없거나 거부되었을 수 있으니 키스토어(ssl.keystore.*)를 확인하세요.',
  'connection.tlsFailed':
    '{address} TLS 핸드셰이크에 실패했습니다({detail}). 리스너가 TLS 1.2 또는 1.3을 지원하는지, 클라이언트 인증서를 요구하는지 확인하세요.',
  'connection.untrusted':
    '{address} TLS 핸드셰이크에 실패했습니다. 브로커 인증서를 신뢰할 수 없습니다({detail}). 트러스트스토어(ssl.truststore.location)에 CA 인증서를 추가하세요.',
  'connection.expired':
    '{address} TLS 핸드셰이크에 실패했습니다. 브로커 인증서가 만료되었거나 아직 유효하지 않습니다. 인증서를 갱신하거나 이 컴퓨터의 시계를 확인하세요.',
  'connection.hostName':
    '{address} TLS 핸드셰이크에 실패했습니다. 호스트 이름이 브로커 인증서({detail})와 다릅니다. 인증서에 있는 이름으로 연결하거나 ssl.endpoint.identification.algorithm을 비워 호스트 이름 검증을 끄세요.',
  'connection.certificateRequired':
    '{address} TLS 핸드셰이크에 실패했습니다. 브로커가 클라이언트 인증서를 요구합니다({detail}). 키스토어(ssl.keystore.location)를 지정하세요.',
  'connection.certificateRejected':
    '{address} TLS 핸드셰이크에 실패했습니다. 브로커가 클라이언트 인증서를 거부했습니다({detail}). 브로커가 신뢰하는 CA에서 발급한 유효한 인증서를 사용하세요.',
  'connection.notABroker':
    '{address}에서 Metadata 요청을 지원하지 않습니다. 컨트롤러 리스너로 보입니다. bootstrap.servers에 브로커 리스너를 지정하세요.',
  'connection.saslRequired':
    '{address}에서 첫 요청을 받자마자 연결을 끊었습니다. SASL 인증이 필요한 것으로 보입니다. security.protocol={protocol}, sasl.mechanism, sasl.jaas.config를 지정하세요.',
  'connection.saslNotEnabled':
    '{address} 리스너는 SASL을 사용하지 않습니다. 포트와 security.protocol을 확인하세요.',
  'connection.mechanismNotEnabled':
    '{address}에서는 {mechanism} SASL 메커니즘을 쓸 수 없습니다(사용 가능: {enabled}). sasl.mechanism을 바꾸세요.',
  'connection.invalidCredentials':
    '{address}에서 SASL {mechanism} 인증에 실패했습니다. 사용자 이름과 비밀번호를 확인하세요.',
  'connection.invalidScramServer':
    'SASL 인증에 실패했습니다. {address}에서 보낸 SCRAM 챌린지나 서버 서명이 올바르지 않아 브로커를 사칭하는 서버일 수 있습니다. 주소를 확인하세요.',
  'connection.readOnly':
    '읽기 전용 연결이므로 클러스터를 변경할 수 있는 {api} 요청을 보내지 않았습니다. 먼저 쓰기를 허용하세요.',
};
