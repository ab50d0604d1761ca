// An OpenID Connect provider that behaves as Keycloak does: it shows a password form, and sends groups as paths.
import { generateKeyPairSync, sign } from "node:crypto";
import { listen } from "./harness.js";

/** Returns the issuer. Any password logs in Ann, of the group /sre. */
export async function startProvider() {
  const { publicKey, privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
  const encode = (value) => Buffer.from(JSON.stringify(value)).toString("base64url");
  let asked;

  function idToken() {
    const iat = Math.floor(Date.now() / 1000);
    const claims = { iss: issuer, aud: "tocsin", sub: "0b5e", iat, exp: iat + 600, nonce: asked.get("nonce"), preferred_username: "ann", groups: ["/sre"] };
    const text = `${encode({ alg: "RS256" })}.${encode(claims)}`;
    return `${text}.${sign("sha256", Buffer.from(text), privateKey).toString("base64url")}`;
  }

  const { address } = await listen((request, response) => {
    const url = new URL(request.url, issuer);
    const json = (body) => response.writeHead(200, { "Content-Type": "application/json" }).end(JSON.stringify(body));
    switch (url.pathname) {
      case "/auth":
        asked = url.searchParams;
        return response.writeHead(200, { "Content-Type": "text/html" }).end('<form method="post" action="/password"><button>Sign in</button></form>');
      case "/password":
        return response.writeHead(302, { Location: `${asked.get("redirect_uri")}?code=c&state=${asked.get("state")}` }).end();
      case "/token":
        return json({ token_type: "Bearer", access_token: "opaque", id_token: idToken() });
      case "/keys":
        return json({ keys: [publicKey.export({ format: "jwk" })] });
      default:
        return json({ issuer, authorization_endpoint: `${issuer}/auth`, token_endpoint: `${issuer}/token`, jwks_uri: `${issuer}/keys`, subject_types_supported: ["public"] });
    }
  });
  const issuer = `http://${address}`;
  return issuer;
}
